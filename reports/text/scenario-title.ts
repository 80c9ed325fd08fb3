/** The name of a scenario, which also names its files, and the scenario that ran under that name. */
export interface NamedScenario {
  readonly scenario: string;
  /** The scenario that ran instead, because the options do not fit the default; absent: the named one ran. */
  readonly substitute?: string;
}

/** What a heading calls the scenario that ran: `chaos`, or `swarm (instead of chaos)`. */
export function scenarioTitle({ scenario, substitute }: NamedScenario): string {
  return substitute === undefined ? scenario : `${substitute} (instead of ${scenario})`;
}

/** The field `substitute`, to copy into another object; nothing if the named scenario ran. */
export function substituteOf({
  substitute,
}: Pick<NamedScenario, 'substitute'>): Pick<NamedScenario, 'substitute'> {
  return substitute === undefined ? {} : { substitute };
}
