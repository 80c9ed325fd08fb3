import type { Finding, Outage, RunCounts } from '../../sim/index.ts';
import type { Seed } from '../seed.ts';

/** Something that runs of a campaign have had in common. */
interface InRuns {
  readonly runs: number;
  readonly firstSeed: Seed;
}

/** Requests of one kind that were refused for the same reason. */
export type RefusalKind = NonNullable<RunCounts['refused']>[number] & InRuns;

/** Nodes that ran at the end without belonging to the system. */
export type NonMemberKind = NonNullable<RunCounts['nonMembers']>[number] & InRuns;

/** Runs in which a considerable share of what clients asked for was not served. */
export type UnservedRuns = NonNullable<RunCounts['unserved']> & InRuns;

/** Runs in which no client was served for long, and the longest of these times. */
export interface OutageRuns {
  readonly runs: number;
  readonly longest: Outage;
  readonly seed: Seed;
}

/** Findings of one kind: that of the first run, or, where they say how often it happened, of the first in which that was most often. */
export type RemarkKind = Omit<Finding, 'subjects'> & InRuns;

/** What needs attention in the runs of a campaign, by kind, the most frequent first. */
export interface AttentionSummary {
  readonly refused: readonly RefusalKind[];
  readonly nonMembers: readonly NonMemberKind[];
  /** Absent: there were none. */
  readonly unserved?: UnservedRuns;
  readonly outages?: OutageRuns;
  readonly remarks?: readonly RemarkKind[];
}

/** Nothing needs attention. */
export const CALM: AttentionSummary = { refused: [], nonMembers: [] };

/** What was found in one run. */
export function attentionOf(
  firstSeed: Seed,
  findings: readonly Finding[],
  { refused = [], nonMembers = [], unserved, outage }: RunCounts = {},
): AttentionSummary {
  const once = { runs: 1, firstSeed };
  const first = findings.filter(({ kind }, at) => findings.findIndex((each) => each.kind === kind) === at);
  return {
    refused: refused.map((each) => ({ ...each, ...once })),
    nonMembers: nonMembers.map((each) => ({ ...each, ...once })),
    ...(unserved && { unserved: { ...unserved, ...once } }),
    ...(outage && { outages: { runs: 1, longest: outage, seed: firstSeed } }),
    ...(first.length > 0 && { remarks: first.map(({ subjects: _, ...remark }) => ({ ...remark, ...once })) }),
  };
}

/** Adds up two summaries. `next` is of the runs that come after the others. Its size is bounded by the number of kinds. */
export function addedUp(before: AttentionSummary, next: AttentionSummary): AttentionSummary {
  const [unserved] = merged([before.unserved, next.unserved], () => '', sumOf);
  const [outages] = merged([before.outages, next.outages], () => '', longer);
  const remarks = merged([...(before.remarks ?? []), ...(next.remarks ?? [])], ({ kind }) => kind, moreOften);
  return {
    ...(unserved && { unserved }),
    ...(outages && { outages }),
    ...(remarks.length > 0 && { remarks }),
    refused: merged([...before.refused, ...next.refused], refusalKey, sumOf).sort(
      (a, b) => b.times - a.times || inOrder(refusalKey(a), refusalKey(b)),
    ),
    nonMembers: merged([...before.nonMembers, ...next.nonMembers], ({ status }) => status, sumOf).sort(
      (a, b) => b.nodes - a.nodes || inOrder(a.status, b.status),
    ),
  };
}

/** Makes one of those that have the same key. */
function merged<T>(
  all: readonly (T | undefined)[],
  keyOf: (each: T) => string,
  together: (a: T, b: T) => T,
): T[] {
  const byKey = new Map<string, T>();
  for (const each of all) {
    if (each === undefined) continue;
    const known = byKey.get(keyOf(each));
    byKey.set(keyOf(each), known === undefined ? each : together(known, each));
  }
  return [...byKey.values()];
}

/** What the first one says, with the sums of all numbers. */
function sumOf<T extends InRuns>(before: T, next: T): T {
  const numbers = Object.entries(next).flatMap(([name, value]: [string, unknown]) =>
    typeof value === 'number' ? [[name, value + Number(before[name as keyof T])] as const] : [],
  );
  return { ...before, ...Object.fromEntries(numbers), firstSeed: before.firstSeed };
}

function longer(before: OutageRuns, next: OutageRuns): OutageRuns {
  const longest = next.longest.length > before.longest.length ? next : before;
  return { ...longest, runs: before.runs + next.runs };
}

function moreOften(before: RemarkKind, next: RemarkKind): RemarkKind {
  const shown = (next.times ?? 0) > (before.times ?? 0) ? next : before;
  return { ...shown, runs: before.runs + next.runs };
}

function refusalKey({ verb, code }: RefusalKind): string {
  return `${verb}/${code}`;
}

/** The order of what is equally frequent must not depend on which came first: a campaign may be made in parts. */
function inOrder(a: string, b: string): number {
  return a < b ? -1 : a > b ? 1 : 0;
}
