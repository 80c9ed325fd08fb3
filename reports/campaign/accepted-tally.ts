import { BUILT_IN } from '../../sim/index.ts';
import type { AcceptedFailure, PropertyResult, RunResult } from '../../sim/index.ts';
import { mergeBy } from '../../sim/primitives/values/group-by.ts';
import type { Seed } from '../seed.ts';
import type { Verdict } from '../verdict/verdict.ts';

/** An accepted failure, with the runs that had it. */
export interface AcceptedKind extends AcceptedFailure {
  readonly runs: number;
  /** The first of those runs. Absent if there is none. */
  readonly firstSeed?: Seed;
}

/** The accepted failures of some runs. */
export interface AcceptedSummary {
  /** The number of runs that had at least one. Such a run can also have failed in another way. */
  readonly runs: number;
  /** How many of them ended at it, and are evidence for no property. */
  readonly endedRuns: number;
  /** Each accepted failure of a checked property, even if no run had it. */
  readonly failures: readonly AcceptedKind[];
}

/** Returns the accepted failures of one run, or null if its system has no option `accept`. */
export function acceptedOf({ accepted }: Pick<RunResult, 'accepted'>, seed?: Seed): AcceptedSummary | null {
  if (accepted === undefined) return null;
  return {
    runs: Number(accepted.some(({ first }) => first !== undefined)),
    endedRuns: Number(accepted.some(({ first }) => first?.endsRun === true)),
    failures: accepted.map(({ failure, reason, first }) => ({
      failure,
      reason,
      runs: first === undefined ? 0 : 1,
      ...(first !== undefined && seed !== undefined && { firstSeed: seed }),
    })),
  };
}

/** Adds the accepted failures of the next runs. */
export function addAccepted(
  before: AcceptedSummary | null,
  next: AcceptedSummary | null,
): AcceptedSummary | null {
  if (before === null || next === null) return before ?? next;
  const add = (a: AcceptedKind, b: AcceptedKind): AcceptedKind => ({ ...b, ...a, runs: a.runs + b.runs });
  return {
    runs: before.runs + next.runs,
    endedRuns: before.endedRuns + next.endedRuns,
    failures: mergeBy([...before.failures, ...next.failures], ({ failure }) => failure, add),
  };
}

/** Counts the entries that have set aside a claim about the runs as a whole. */
export function withAcceptedClaims(
  accepted: AcceptedSummary | null,
  verdict: Pick<Verdict, 'accepted'>,
): AcceptedSummary | null {
  if (accepted === null) return null;
  const failures = accepted.failures.map((kind) => {
    const claim = verdict.accepted.find(({ id }) => id === kind.failure);
    return claim === undefined ? kind : { ...kind, runs: Math.max(kind.runs, claim.runs ?? 1) };
  });
  return { ...accepted, failures };
}

/** Returns the reason why runs have tested nothing if no property that can fail has held beside their accepted failures. */
export function onlyAccepted(
  accepted: AcceptedSummary | null,
  properties: readonly Pick<PropertyResult, 'id' | 'kind' | 'status'>[],
): readonly string[] {
  const hasHeld = properties.some(
    ({ id, kind, status }) =>
      status === 'held' && kind !== 'sometimes' && !BUILT_IN.some((each) => each.id === id),
  );
  return hasHeld || (accepted?.runs ?? 0) === 0 ? [] : ['no property has held beside the accepted failures'];
}

/** Returns the JSON field `accepted`, unless nothing is accepted. */
export function acceptedField(accepted: AcceptedSummary | null): { readonly accepted?: AcceptedSummary } {
  return accepted === null || accepted.failures.length === 0 ? {} : { accepted };
}
