import type { Verdict } from '../batch.ts';

/** The failures among consecutive batches, as releases 0.4.0 and 0.5.0 store and send them. */
export interface FailureRange {
  /** The positions from `from` up to, but excluding, `to` are covered. */
  readonly from: number;
  readonly to: number;
  /** The batches in which commands have failed. Some can be from before `from`. */
  readonly batches: readonly Verdict[];
}

/** Returns a function that finds the failures in the batch at a position, or null if the range does not cover that. */
export function lookupIn({
  from,
  to,
  batches,
}: FailureRange): (position: number) => readonly number[] | null {
  const failures = new Map(batches);
  return (position) => failures.get(position) ?? (from <= position && position < to ? [] : null);
}

/** Returns a range that covers no batch. */
export const emptyRange = (position: number): FailureRange => ({ from: position, to: position, batches: [] });
