import { outcomeOf } from '../batch-machine.ts';
import type { Outcome } from '../batch-machine.ts';

/** Identifies a batch of commands that is to be applied. */
export interface BatchId {
  /** See `Failures`. */
  readonly key: number;
  /** The higher `machineVersion` of its proposer and its leader. It is 0 if neither has one, and in a journal. */
  readonly version: number;
  /** The term of its log entry, or null if it comes from a journal. */
  readonly term: number | null;
}

/** The error of a command that is not run, because it has thrown under another version. */
const SKIPPED = 'the command has failed on a member with another machineVersion';

/** A batch of commands while it is applied. It can pause after each command that throws, and runs none twice. */
export class BatchRun<Command, Result> {
  /** The outcomes of the commands that have been run or skipped. */
  readonly outcomes: Outcome<Result>[] = [];
  /** The offsets of the commands that have thrown or were skipped. */
  readonly failed: number[] = [];
  private readonly commands: readonly Command[];
  private readonly apply: (command: Command) => Outcome<Result>;

  /** `apply` throws if the machine does. It returns an error for a command that has run, but has no usable result. */
  constructor(commands: readonly Command[], apply: (command: Command) => Outcome<Result>) {
    this.commands = commands;
    this.apply = apply;
  }

  /**
   * Runs the remaining commands, except those at the offsets `skipped`. It stops at a failure that `isAccepted` rejects,
   * also one from an earlier call, and returns its message. Returns null when the batch is complete.
   */
  continue(isAccepted: (offset: number) => boolean, skipped?: readonly number[]): string | null {
    for (;;) {
      const offset = this.outcomes.length;
      const last = this.outcomes.at(-1);
      if (
        this.failed.at(-1) === offset - 1 &&
        last !== undefined &&
        'error' in last &&
        !isAccepted(offset - 1)
      )
        return last.error;
      if (offset === this.commands.length) return null;
      const ran = skipped?.includes(offset)
        ? { error: SKIPPED }
        : outcomeOf(() => this.apply(this.commands[offset] as Command));
      if ('error' in ran) this.failed.push(offset);
      this.outcomes.push('error' in ran ? ran : ran.value);
    }
  }
}

/** The part of a {@link BatchRun} that does not depend on the types of a machine. */
export type PausableRun = Pick<BatchRun<never, never>, 'failed' | 'continue'>;

/** Continues a batch as far as its failures are settled, and returns whether it is complete. */
export type Settle = (batch: BatchId, run: PausableRun) => boolean;
