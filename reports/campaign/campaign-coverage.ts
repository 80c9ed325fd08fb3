import { count, formatCount } from '../../sim/format/text/number-format.ts';
import type { PropertyKind, PropertyResult } from '../../sim/index.ts';

/** How much of what a campaign should see it has seen. */
export interface Coverage {
  /** How many states it should see, or properties exercise. */
  readonly wanted: number;
  /** How many of those it has. */
  readonly seen: number;
  /** Ids of those that it has not, the required ones first. */
  readonly missing: readonly string[];
}

/** How many of the states that a run or a campaign looks for it has seen. */
export interface StatesSeen {
  readonly states: number;
  readonly seen: number;
}

/** The same count for progress, summaries and pages. */
export function statesSeenIn(properties: readonly Pick<CampaignProperty, 'kind' | 'status'>[]): StatesSeen {
  const states = properties.filter(({ kind }) => kind === 'sometimes');
  return { states: states.length, seen: states.filter(({ status }) => status === 'held').length };
}

/** `15 of 27 states seen`. */
export function formatStates({ states, seen }: StatesSeen): string {
  return `${count(seen)} of ${formatCount(states, 'state')} seen`;
}

/**
 * What a campaign should see: every *sometimes* property that it checks, and whatever else its scenario, or who asked for
 * it, requires to be exercised.
 */
export function coverageOf(properties: readonly CampaignProperty[]): Coverage {
  const wanted = properties.filter(({ kind, required }) => required || kind === 'sometimes');
  const unseen = wanted.filter(({ runs }) => runs === 0);
  const missing = [...unseen.filter((each) => each.required), ...unseen.filter((each) => !each.required)];
  return {
    wanted: wanted.length,
    seen: wanted.length - missing.length,
    missing: missing.map(({ id }) => id),
  };
}

/** How one property fared in a campaign. */
export interface CampaignProperty {
  readonly id: string;
  readonly requirements: readonly string[];
  readonly kind: PropertyKind;
  readonly status: PropertyResult['status'];
  /** How often its antecedent was true, summed over the runs. */
  readonly exercised: number;
  /** Runs in which it was exercised. */
  readonly runs: number;
  /** Whether the scenario asks that a campaign exercise it. */
  readonly required: boolean;
}
