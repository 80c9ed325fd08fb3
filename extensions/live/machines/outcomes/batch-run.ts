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
  /**
   * Whether its success reaches a client only after a success entry. It is undefined in a journal, and if a leader of
   * release 0.4.0 has appended it.
   */
  readonly logsSuccess?: boolean | undefined;
}

/** The error of a command that is not run, because it has thrown under another version. */
const SKIPPED = 'the command has failed on a member with another version of the service';

/** What a member knows about the failures in a batch. */
export interface Expectation {
  /** The offsets of the commands that have failed in the cluster, or undefined if that is not known. */
  readonly known: readonly number[] | undefined;
  /** Whether those commands are skipped. Otherwise they are run, because one that throws may have changed the state. */
  readonly skips: boolean;
  /** Returns whether a command that throws has failed, if nothing is known. */
  readonly decides: () => boolean;
}

/** The command at which a batch has stopped. */
export type Obstacle =
  /** It has thrown here, but is not known to have failed. */
  | { readonly kind: 'thrown'; readonly error: string }
  /** It has failed in the cluster, but has changed the state here. */
  | { readonly kind: 'succeeded' };

/** A batch of commands while it is applied. It can pause at each command whose outcome is not the cluster's. */
export class BatchRun<Command, Result> {
  /** The outcomes of the commands that have been run or skipped. */
  readonly outcomes: Outcome<Result>[] = [];
  /** The errors of the commands that have thrown or were skipped, by offset. */
  private readonly errors = new Map<number, string>();
  private readonly commands: readonly Command[];
  private readonly apply: (command: Command) => Outcome<Result>;
  private readonly undo: (() => void) | undefined;

  /**
   * `apply` throws if the machine does. It returns an error for a command that has run, but has no usable result. `undo`
   * returns to the state before the batch, if the machine allows that.
   */
  constructor(commands: readonly Command[], apply: (command: Command) => Outcome<Result>, undo?: () => void) {
    this.commands = commands;
    this.apply = apply;
    this.undo = undo;
  }

  /** The offsets of the commands that have thrown or were skipped. */
  get failed(): readonly number[] {
    return [...this.errors.keys()];
  }

  /** Whether queries can see a part of the batch. */
  get hasChangedState(): boolean {
    return this.undo === undefined && this.outcomes.length > 0;
  }

  /** Checks the commands that have run, and runs the others. Returns null when the batch is complete. */
  continue({ known, skips, decides }: Expectation): Obstacle | null {
    for (let offset = 0; offset < this.commands.length; offset += 1) {
      const hasFailed = known?.includes(offset);
      if (offset === this.outcomes.length) this.runNext(skips && hasFailed === true);
      const error = this.errors.get(offset);
      if (error !== undefined && !(hasFailed ?? decides())) return { kind: 'thrown', error };
      if (error !== undefined || hasFailed !== true) continue;
      if (this.undo === undefined) return { kind: 'succeeded' };
      this.undo();
      this.outcomes.length = 0;
      this.errors.clear();
      return this.continue({ known, skips: true, decides });
    }
    return null;
  }

  private runNext(isSkipped: boolean): void {
    const offset = this.outcomes.length;
    const ran = isSkipped
      ? { error: SKIPPED }
      : outcomeOf(() => this.apply(this.commands[offset] as Command));
    if ('error' in ran) this.errors.set(offset, ran.error);
    this.outcomes.push('error' in ran ? ran : ran.value);
  }
}

/** The part of a {@link BatchRun} that does not depend on the types of a machine. */
export type PausableRun = Pick<BatchRun<never, never>, 'failed' | 'hasChangedState' | 'continue'>;

/** Continues a batch as far as its failures are settled, and returns whether it is complete. */
export type Settle = (batch: BatchId, run: PausableRun) => boolean;

/** A batch that cannot be completed yet. */
export interface Waiting {
  readonly key: number;
  readonly since: number;
  /** Whether queries can see a part of it. */
  hasChangedState: boolean;
  /** If it waits only for the log, this returns whether that wait is over. It is null if it waits for reports. */
  isReady: (() => boolean) | null;
  /** Whether nothing more is to be expected of this member, because a command has thrown, or it must not run the batch. */
  hasTried: boolean;
  hasWarned: boolean;
}
