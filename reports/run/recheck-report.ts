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

/** The result of checking the fix of a recorded failure whose own run now passes. */
export interface RecheckReport extends RecordedFailure {
  /** The number of nearby runs that were made. They stop at the first violation. */
  readonly runs: number;
  /** How many of them exercised and decided the property. The others are no evidence of a fix. */
  readonly decided: number;
  /** How many runs of all series had an accepted failure of the property, which may be the recorded one. Absent if none had. */
  readonly accepted?: number;
  /** Whether the last run violated the property again. */
  readonly reproduced: boolean;
  /** The property that the last run violated instead, such as `no-crash`. */
  readonly otherProperty?: string;
  /** The series of the run that has failed, if one has. `variants` are the original run with other seeds. */
  readonly failedIn?:
    | 'nearby'
    | 'original'
    | 'addedFault'
    | 'largerClusters'
    | 'otherLengths'
    | 'variants'
    | 'newPlans';
  /** The number of nearby runs in which the stored faults took effect. */
  readonly withFaults: number;
  /** Present if the run that the failure was shrunk from was made too. */
  readonly origin?: {
    /** The number of its variants that were made. */
    readonly variants: number;
    /** The number of nearby runs with one more fault. */
    readonly addedFault: number;
    /** The number of nearby runs in a larger cluster, if the scenario generates one. */
    readonly largerClusters?: number;
    /** The number of nodes in the largest of them. */
    readonly maxNodes?: number;
    /** The number of nearby runs in which a fault has another length, if the scenario allows one. */
    readonly otherLengths?: number;
    /** How many of all these runs decided the property. */
    readonly decided: number;
    /** The number of runs with newly generated plans, if any. They can refute a fix, but do not count towards it. */
    readonly newPlans?: number;
    /** Whether the original requests still get responses, and not only failures. */
    readonly isServing: boolean;
  };
  /** After a pass: the command for enough new seeds to find a failure that one in `oneIn` seeds has, if it is known. */
  readonly newSeeds?: { readonly command: string; readonly oneIn: number };
  /** Why the run that the failure was shrunk from cannot be made, if the file records one. */
  readonly obstacle?: string;
}

/** Whether a failure was recorded with another simulator or Go. */
export function isStale({ recordedSimulator, simulator, go }: RecordedFailure): boolean {
  return recordedSimulator !== simulator || go !== undefined;
}
