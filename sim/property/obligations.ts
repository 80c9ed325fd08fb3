import { MILLISECOND } from '../clock/micros.ts';

/** What the user has asked the runs to show, apart from the absence of violations. A trace's header stores it. */
export interface Obligations {
  /** The ids of the properties without whose exercise the result is vacuous. */
  readonly required: readonly string[];
  /** The ids of the properties without whose exercise the result is incomplete. Default: none. */
  readonly expected?: readonly string[];
  /**
   * The faults that must take effect. A list has the positions in the plan of those that the user has stated, and also
   * covers those that the plan has skipped. `some` is for plans that the user's arbitrary has generated. Default: none.
   */
  readonly faults?: readonly number[] | 'some';
  /** The positions among the plan's requests of the stated operations, which must be sent. Default: none. */
  readonly operations?: readonly number[];
}

/** Whether a run has met an obligation. The verdict is incomplete unless some run has. */
export interface ObligationResult {
  /** The subject, as reports name it. It is the same in every run. */
  readonly id: string;
  readonly isMet: boolean;
  /** The clause that follows the subject if no run has met it. */
  readonly reason: string;
  /** A sentence that says how to meet it. */
  readonly remedy?: string;
  /** Set if the verdict is vacuous unless some run has met it. */
  readonly isRequired?: true;
  /** Set if no other run can meet it, so that it also counts against a shard. */
  readonly isFinal?: true;
}

/** Returns an obligation that no run can meet: a reason to doubt the result as a whole. */
export function doubt(id: string, reason: string, remedy?: string): ObligationResult {
  return { id, isMet: false, reason, ...(remedy !== undefined && { remedy }), isFinal: true };
}

/** Returns a doubt if the time for faults is so short that its author must have meant seconds. */
export function unitDoubts(id: string, option: string, micros: number): readonly ObligationResult[] {
  // 1 is the usual way to ask for no such time.
  if (!(micros > 1 && micros < MILLISECOND)) return [];
  const remedy = `Times are in microseconds. Did you mean ${micros} * SECOND?`;
  return [doubt(id, `because its option ${option} is only ${micros} µs`, remedy)];
}

/** The words with which the subject of a stated fault begins. */
export const STATED_FAULT = 'the fault at';
