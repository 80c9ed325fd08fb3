/**
 * A fault model: the most failures that a system is designed to tolerate. An omitted key has no limit.
 *
 * ```ts
 * const oneOfThree: FaultLimits = { down: 1 };
 * ```
 */
export interface FaultLimits {
  /** Max members that are down or recovering at the same time. */
  readonly down?: number;
  /** Max clients that are down at the same time. Above 0, seeds and the model checker also crash clients. */
  readonly clientsDown?: number;
  /** Max crashes per run. */
  readonly crashes?: number;
  /** Max wiped or corrupted disks per run. */
  readonly lostDisks?: number;
}

/** Fault limits, with a test for whether a node is still recovering. */
export interface FaultModel<State = unknown> extends FaultLimits {
  isRecovering?(this: void, state: State): boolean;
}
