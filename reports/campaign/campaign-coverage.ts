import { count, formatCount } from '../../sim/format/text/number-format.ts';
import type { DerivedBound, ExcusedChecks, PropertyKind, PropertyResult } from '../../sim/index.ts';
import type { Seed } from '../seed.ts';

/** How many of its coverage goals (`sometimes` properties and required properties) a campaign has reached. */
export interface Coverage {
  /**
   * The total number of coverage goals: `sometimes` properties to reach, and required properties to exercise.
   */
  readonly wanted: number;
  /** The number of coverage goals that at least one run reached. */
  readonly seen: number;
  /** The ids of the properties that no run exercised, the required ones first. */
  readonly missing: readonly string[];
}

/** The number of `sometimes` properties (states) in a run or campaign, and how many of them were reached. */
export interface StatesSeen {
  readonly states: number;
  readonly seen: number;
}

/**
 * Counts the `sometimes` properties and those among them that were reached. Progress lines, summaries and
 * HTML reports share this count.
 */
export function statesSeenIn(properties: readonly Pick<CampaignProperty, 'kind' | 'status'>[]): StatesSeen {
  const states = properties.filter(({ kind }) => kind === 'sometimes');
  return { states: states.length, seen: states.filter(({ status }) => status === 'held').length };
}

/** Formats the count of reached states, such as `15 of 27 situations of interest reached`. */
export function formatStates({ states, seen }: StatesSeen): string {
  return `${count(seen)} of ${formatCount(states, 'situation')} of interest reached`;
}

/**
 * Returns a campaign's coverage. The goals are every `sometimes` property, and every property that the
 * scenario or the caller requires to be exercised.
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

/** The result of one property over all runs of a campaign. */
export interface CampaignProperty {
  readonly id: string;
  readonly requirements: readonly string[];
  readonly kind: PropertyKind;
  readonly status: PropertyResult['status'];
  /** How often the property's precondition was true, summed over the runs. */
  readonly exercised: number;
  /** The number of runs that exercised the property. */
  readonly runs: number;
  /** The number of runs that ended before the property could be decided. Absent if there are none. */
  readonly undecidedRuns?: number;
  /** The first of those runs. */
  readonly firstUndecided?: { readonly seed?: Seed; readonly reason: string; readonly remedy?: string };
  /** The checks that were exempt or undecided, by cause. Absent if there were none. */
  readonly excused?: readonly ExcusedChecks[];
  /** By cause: the first seed with such an exempt check. */
  readonly firstExempt?: Readonly<Record<string, Seed>>;
  /** The highest bound that has applied in place of the property's own, and the first run that had it. */
  readonly derivedBound?: DerivedBound & { readonly seed?: Seed; readonly runs: number };
  /** The settings that rule out what the property promises, if no run has exercised it. */
  readonly exemption?: string;
  /** Whether the scenario requires a campaign to exercise the property. */
  readonly required: boolean;
}
