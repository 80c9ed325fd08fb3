/** The second look at a shrunk scenario that passes under another simulator than the one that wrote it. */
export interface RecheckReport {
  /** Id of the property that the scenario violated when it was written. */
  readonly property: string;
  /** Digest of the simulator that wrote it; null if the file does not record it. */
  readonly recordedSimulator: string | null;
  /** Digest of this simulator. */
  readonly simulator: string;
  /** Runs made with other seeds and timings of its plan. */
  readonly runs: number;
  /** Whether the last of them violated the property. */
  readonly reproduced: boolean;
}
