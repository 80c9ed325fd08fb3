/**
 * The result of rerunning a shrunk scenario with varied timings, because it passed under a different
 * simulator version than the one that wrote it.
 */
export interface RecheckReport {
  /** Id of the property that the scenario violated when it was written. */
  readonly property: string;
  /** The digest of the simulator that wrote the scenario, or null if the file does not record it. */
  readonly recordedSimulator: string | null;
  /** Digest of this simulator. */
  readonly simulator: string;
  /** The version of Go with which the failure was stored, and the current one. Present only if they differ. */
  readonly go?: { readonly recorded: string; readonly current: string };
  /** The number of runs that were made with other seeds and timings. */
  readonly runs: number;
  /**
   * Whether one of the reruns with other timings violated the property again. The reruns stop at the first
   * that does.
   */
  readonly reproduced: boolean;
}
