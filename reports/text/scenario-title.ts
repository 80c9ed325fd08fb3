/** The name of a scenario, which also names its files, and the scenario that ran under that name. */
export interface NamedScenario {
  readonly scenario: string;
  /**
   * The scenario that ran instead, because the options do not fit the default one. Absent if the named
   * scenario ran.
   */
  readonly substitute?: string;
}

/** Formats a scenario's name for a heading: `chaos`, or `swarm (instead of chaos)`. */
export function scenarioTitle({ scenario, substitute }: NamedScenario): string {
  return substitute === undefined ? scenario : `${substitute} (instead of ${scenario})`;
}

/**
 * Returns an object with only the `substitute` field, for spreading. It is empty if the named scenario ran.
 */
export function substituteOf({
  substitute,
}: Pick<NamedScenario, 'substitute'>): Pick<NamedScenario, 'substitute'> {
  return substitute === undefined ? {} : { substitute };
}
