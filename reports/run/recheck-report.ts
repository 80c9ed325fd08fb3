import type { FailureRate } from '../../sim/index.ts';

/** A failure that a trace or a shrunk scenario has recorded. */
export interface RecordedFailure {
  /** The id of the property that was violated. */
  readonly property: string;
  /** The digest of the simulator that wrote the file, or null if the file does not record it. */
  readonly recordedSimulator: string | null;
  /** Digest of this simulator. */
  readonly simulator: string;
  /** The version of Go with which the failure was stored, and the current one. Present only if they differ. */
  readonly go?: { readonly recorded: string; readonly current: string };
  /** How often nearby runs failed when the file was written. Absent if that was not measured. */
  readonly before?: FailureRate;
}

/** The result of searching nearby runs for a recorded failure whose own run now passes. */
export interface RecheckReport extends RecordedFailure {
  /** The number of nearby runs that were made. They stop at the first violation. */
  readonly runs: number;
  /** How many of them exercised and decided the property. The others are no evidence of a fix. */
  readonly decided: number;
  /** Whether the last nearby run violated the property again. */
  readonly reproduced: boolean;
  /** The built-in property that the last nearby run violated instead, such as `no-crash`. */
  readonly otherProperty?: string;
}

/** Whether a failure was recorded with another simulator or Go. */
export function isStale({ recordedSimulator, simulator, go }: RecordedFailure): boolean {
  return recordedSimulator !== simulator || go !== undefined;
}
