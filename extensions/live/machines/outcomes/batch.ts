import type { Entry, MachineTypes } from '../../../../core/raft/index.ts';
import { outcomeOf } from '../batch-machine.ts';
import type { Outcome } from '../batch-machine.ts';
import { isStoredStateRef } from '../streaming/stored-state-ref.ts';

/** The commands of one log entry, with their outcome. A streaming machine's journal stores them in this form. */
export interface Batch {
  readonly commands: readonly unknown[];
  /** The offsets of the commands that have failed. If it is null, that is still open, and whatever throws fails. */
  readonly failed: readonly number[] | null;
  /** The `machineVersion` under which they have failed, or 0. */
  readonly version: number;
}

/** The position of a batch, and the offsets of its commands that have failed. See {@link positionOf}. */
export type Verdict = readonly [position: number, failed: readonly number[]];

/** A log entry with a batch. It lacks `failed` if Raft is certain to skip it, or if an earlier release has appended it. */
export type BatchEntry = Extract<Entry<MachineTypes>, { kind: 'command' }> & { readonly failed?: Verdict };

/** What a member has got from running a batch. */
export interface Run {
  readonly kind: 'complete';
  readonly outcomes: readonly Outcome<unknown>[];
  readonly failed: readonly number[];
}

/** The end of a run at a command that throws here, although it has succeeded in the cluster. */
export interface Thrown {
  readonly kind: 'thrown';
  readonly error: string;
}

/** How a leader runs a batch that is in no log yet. */
export interface NewBatch {
  /** Whether the run ends with the first failure, because a newer version of the service may accept that command. */
  readonly endsAtFailure: boolean;
}

/** Runs batches on a user's machine. Runs are confirmed in their order. */
export interface BatchRunner {
  /** Whether queries see the runs that are not confirmed yet. */
  readonly isInPlace: boolean;
  /** Whether the state is usable. After `discard`, it may have to be rebuilt. */
  readonly isIntact: boolean;
  /** Runs a batch after the unconfirmed ones, which have led to `state`. Returns null if that has to wait. */
  run(state: unknown, batch: Batch, asNew?: NewBatch): (Run & { readonly state: unknown }) | Thrown | null;
  /** Confirms the oldest unconfirmed run, whose entry is committed. */
  confirm(): void;
  /** Takes back all unconfirmed runs. */
  discard(): void;
}

/** The error of a failed command that a member has not run, or whose effect it has discarded. */
export const FAILED_ELSEWHERE = 'the command has failed on the leader';

/**
 * Returns the position of the batch at a log index, before which the machine has this state. It is the same on all
 * members: the index with a plain machine, and the number of earlier batches with a streaming one.
 */
export function positionOf(index: number, state: unknown): number {
  return isStoredStateRef(state) ? state.$lockstepPosition : index;
}

/** Passes each command to `apply`, which throws if the command fails. It is told whether the command is known to. */
export function runCommands(
  { commands, failed: known }: Batch,
  apply: (command: unknown, hasFailed: boolean, offset: number) => Outcome<unknown>,
  asNew?: NewBatch,
): Run | Thrown {
  const outcomes: Outcome<unknown>[] = [];
  const failed: number[] = [];
  for (const command of commands) {
    const hasFailed = known?.[failed.length] === outcomes.length;
    const ran = outcomeOf(() => apply(command, hasFailed, outcomes.length));
    if (!('error' in ran)) {
      outcomes.push(ran.value);
      continue;
    }
    if (known !== null && !hasFailed) return { kind: 'thrown', error: ran.error };
    failed.push(outcomes.length);
    outcomes.push(ran);
    if (asNew?.endsAtFailure === true) break;
  }
  return { kind: 'complete', outcomes, failed };
}

/** Returns the outcome of a command that keeps its effect. `sendable` returns its result, or throws if that is not JSON. */
export function appliedOutcome(sendable: () => unknown): Outcome<unknown> {
  const outcome = outcomeOf(sendable);
  if (!('error' in outcome)) return outcome;
  return {
    error: `the command was applied, but its result cannot be sent: ${outcome.error}`,
    isApplied: true,
  };
}
