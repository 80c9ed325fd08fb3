/**
 * A fault model: the most failures that a system is designed to tolerate. An omitted key has no limit.
 *
 * ```ts
 * const oneOfThree: FaultLimits = { down: 1 };
 * ```
 */
export interface FaultLimits {
  /** The maximum number of members that are down or recovering at the same time. */
  readonly down?: number;
  /**
   * The maximum number of clients that are down at the same time. Above 0, seeds and the model checker also
   * crash clients.
   */
  readonly clientsDown?: number;
  /** The maximum number of crashes in a run. */
  readonly crashes?: number;
  /** The maximum number of wiped or corrupted disks in a run. */
  readonly lostDisks?: number;
}

/** Fault limits, with a test for whether a node is still recovering. */
export interface FaultModel<State = unknown> extends FaultLimits {
  isRecovering?(this: void, state: State): boolean;
}
