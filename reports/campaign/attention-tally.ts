import type { Claim, Outage, RunCounts } from '../../sim/index.ts';
import { outcomeOf } from '../../sim/format/text/outcome.ts';
import { mergeBy, mergeOptional } from '../../sim/primitives/values/group-by.ts';
import type { Recovery } from '../../sim/runs/results/outage.ts';
import type { Seed } from '../seed.ts';

/**
 * The number of a campaign's runs that share a finding, and the seed of the run that is shown as its example.
 */
interface RunOccurrences {
  readonly runs: number;
  readonly firstSeed: Seed;
}

/** Requests of one kind that were refused for the same reason. */
export type RefusalKind = NonNullable<RunCounts['refused']>[number] & RunOccurrences;

/**
 * A group of nodes that were running at the end of a campaign's runs without being members of the cluster,
 * with the number of such runs.
 */
export type NonMemberKind = NonNullable<RunCounts['nonMembers']>[number] & RunOccurrences;

/** The runs in which a considerable share of the client operations was not served. */
export type UnservedRuns = NonNullable<RunCounts['unserved']> & RunOccurrences;

/** The runs that had a long outage for all clients, with the longest outage and its seed. */
export interface OutageRuns {
  readonly runs: number;
  readonly longest: Outage;
  readonly seed: Seed;
}

/** The warnings from all runs of a campaign, grouped by kind, the most frequent first. */
export interface AttentionSummary {
  readonly refused: readonly RefusalKind[];
  readonly nonMembers: readonly NonMemberKind[];
  /** The runs with many unserved client operations. Absent if there were none. */
  readonly unserved?: UnservedRuns;
  readonly outages?: OutageRuns;
  /** The slowest recovery from a fault in any run, with the seed of that run. */
  readonly recovery?: Recovery & { readonly seed: Seed };
  /** The claims that are warnings. Only a summary has them, because a later run may still meet them. */
  readonly remarks?: readonly Claim[];
}

/** The summary of a campaign without warnings. */
export const NO_ATTENTION: AttentionSummary = { refused: [], nonMembers: [] };

/** Returns the warnings of a single run as a summary that can be merged with others. */
export function attentionOf(
  firstSeed: Seed,
  { refused = [], nonMembers = [], unserved, outage, recovery }: RunCounts = {},
): AttentionSummary {
  const once = { runs: 1, firstSeed };
  return {
    refused: refused.map((each) => ({ ...each, ...once })),
    nonMembers: nonMembers.map((each) => ({ ...each, ...once })),
    ...(unserved && { unserved: { ...unserved, ...once } }),
    ...(outage && { outages: { runs: 1, longest: outage, seed: firstSeed } }),
    ...(recovery && { recovery: { ...recovery, seed: firstSeed } }),
  };
}

/**
 * Merges two summaries, where `next` covers the later runs. The size of the result is bounded by the number
 * of kinds and keys.
 */
export function mergeAttention(before: AttentionSummary, next: AttentionSummary): AttentionSummary {
  const unserved = mergeOptional(before.unserved, next.unserved, sumOf);
  const outages = mergeOptional(before.outages, next.outages, mergeOutages);
  const recovery = mergeOptional(before.recovery, next.recovery, (a, b) => (b.length > a.length ? b : a));
  return {
    ...(unserved && { unserved }),
    ...(outages && { outages }),
    ...(recovery && { recovery }),
    refused: mergeBy([...before.refused, ...next.refused], refusalKey, sumOf).sort(
      (a, b) => b.times - a.times || compareKeys(refusalKey(a), refusalKey(b)),
    ),
    nonMembers: mergeBy([...before.nonMembers, ...next.nonMembers], ({ status }) => status, sumOf).sort(
      (a, b) => b.nodes - a.nodes || compareKeys(a.status, b.status),
    ),
  };
}

type ClusterWarning = RunOccurrences & { readonly text: string; readonly times: number };

/** Describes the nodes outside the cluster, and the refused requests. */
export function clusterWarnings({ refused, nonMembers }: AttentionSummary): readonly ClusterWarning[] {
  const texts = { removed: 'was removed, but runs', 'never-joined': 'runs, but has never joined' };
  return [
    ...nonMembers.map((each) => ({ ...each, times: each.nodes, text: `a node ${texts[each.status]}` })),
    ...refused.map((each) => ({ ...each, text: `${each.verb} ${outcomeOf(each.code)}: ${each.code}` })),
  ];
}

/** Returns `before` with the numeric fields of `next` added to its own. */
function sumOf<T extends RunOccurrences>(before: T, next: T): T {
  const numbers = Object.entries(next).flatMap(([name, value]: [string, unknown]) =>
    typeof value === 'number' ? [[name, value + Number(before[name as keyof T])] as const] : [],
  );
  return { ...before, ...Object.fromEntries(numbers), firstSeed: before.firstSeed };
}

function mergeOutages(before: OutageRuns, next: OutageRuns): OutageRuns {
  const longest = next.longest.length > before.longest.length ? next : before;
  return { ...longest, runs: before.runs + next.runs };
}

function refusalKey({ verb, code }: RefusalKind): string {
  return `${verb}/${code}`;
}

/**
 * Compares two keys to break ties. The order must not depend on which item was seen first, because a campaign
 * may run in shards.
 */
function compareKeys(a: string, b: string): number {
  return a < b ? -1 : a > b ? 1 : 0;
}
