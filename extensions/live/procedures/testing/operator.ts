import type { Site } from './site.ts';

/** A change of a running cluster, by the name that `ctl` has for it. */
export type Operation = 'remove' | 'promote' | 'demote' | 'transfer-leadership' | 'backup';

/** The steps of the manual that differ between controllers and members of `lockstep/raft`. */
export interface Operator {
  readonly site: Site;
  /** The files in a data directory that a recovery keeps copies of, beginning with the state file. */
  readonly stateFiles: readonly [string, ...string[]];
  /** Starts the initial members of a new cluster, with the settings of a first start. */
  bootstrap(): Promise<void>;
  /** Starts a member with the data that it has. */
  start(name: string): Promise<void>;
  /** Starts a member with its data at its new address. Its settings also get the current addresses of `others`. */
  startMoved(name: string, others: readonly string[]): Promise<void>;
  /** Returns the command that starts a member. Its last word is the file with the settings. */
  commandOf(name: string): readonly [string, ...string[]];
  /** Starts a member with an empty data directory, and has it join the cluster of `via`. */
  join(name: string, via: string, as?: 'learner'): Promise<void>;
  /** Does what the manual asks for on a running member, `via`, before another one is replaced. */
  prepareReplacement(name: string, via: string): Promise<void>;
  /** Sends an operation to the member `via`, until it succeeds. */
  operate(via: string, operation: Operation, argument: string): Promise<void>;
  /** Runs a recovery or a restore on a stopped member, and returns its output. Without `--yes`, it is declined. */
  recover(name: string, ...words: readonly string[]): Promise<string>;
}
