// Users' code sees these types, so they name none of Node's.

/** What a recovery or a restore is about to do. */
export interface RecoveryPlan {
  /** What the new cluster will have and what may be lost, in sentences for an operator. */
  readonly text: string;
  /** The last entry of the log that is kept. The latest state has the highest term, and with that the highest index. */
  readonly term: number;
  readonly index: number;
  /** The other members of the old cluster. The new one does not have them until they join anew. */
  readonly dropped: readonly string[];
}

/** What a recovery or a restore has done. */
export interface Recovered extends RecoveryPlan {
  /** The file that keeps the state which was in the folder before; null if there was none. */
  readonly kept: string | null;
}

/** Decides whether a plan is carried out. */
export type ConfirmRecovery = (plan: RecoveryPlan) => boolean | Promise<boolean>;
