import type { MachineTypes } from '../../../core/raft/index.ts';

/** The result of a command or query: its value, or an error message. A command that `isApplied` has an effect despite that. */
export type Outcome<Value> =
  | { readonly value: Value }
  | { readonly error: string; readonly isApplied?: true };

/**
 * The types of a state machine that handles a batch of commands per log entry, and a batch of queries per
 * read.
 */
export interface Batched<M extends MachineTypes> {
  /** The state of a plain machine, or a reference to the stored state of a streaming machine. */
  readonly State: unknown;
  readonly Command: readonly M['Command'][];
  /**
   * One outcome per command of the batch. It is null if the member had already fetched these commands from
   * the leader and applied them ahead of Raft, in which case their results were not kept. It is shorter than the
   * batch if the leader has left the last commands to a newer version of the service. Those have had no effect.
   */
  readonly Result: readonly Outcome<M['Result']>[] | null;
  readonly Query: readonly M['Query'][];
  readonly Answer: readonly Outcome<M['Answer']>[];
}

/** Calls `calculate`, and returns its value or the message of the error that it throws. */
export function outcomeOf<Value>(calculate: () => Value): Outcome<Value> {
  try {
    return { value: calculate() };
  } catch (error) {
    return { error: messageOf(error) };
  }
}

/** A machine can throw anything, including a value that cannot be converted to a string. */
function messageOf(error: unknown): string {
  try {
    return String(error instanceof Error ? error.message : error);
  } catch {
    return 'the machine has thrown a value that is not an Error';
  }
}
