// These types are public, so they must not refer to any of Node's types.

/** The plan of a recovery or restore, for confirmation. */
export interface RecoveryPlan {
  /** Description for an operator: what the new cluster will have, and what may be lost. */
  readonly text: string;
  /** Term of the last log entry that is kept. The most recent state has the highest term, then the highest index. */
  readonly term: number;
  /** Index of the last log entry that is kept. */
  readonly index: number;
  /** The other members of the old cluster, which must join again. */
  readonly dropped: readonly string[];
}

/** The result of a recovery or restore. */
export interface Recovered extends RecoveryPlan {
  /** Path of the file that preserves the previous state, or null if there was none. */
  readonly kept: string | null;
  /** The id of the new cluster, by which a later recovery can name it in {@link RecoveryOptions.replaces}. */
  readonly cluster: string;
}

/** Options of a recovery or restore. */
export interface RecoveryOptions {
  /**
   * The ids of further clusters whose members stop when they meet the new one, such as that of a wrong recovery. The
   * clusters of the data directory and of the backup need to be named only if they still have a leader. Each member logs the id of its cluster.
   */
  readonly replaces?: readonly string[];
}

/** Decides whether to execute a recovery plan. */
export type ConfirmRecovery = (plan: RecoveryPlan) => boolean | Promise<boolean>;
