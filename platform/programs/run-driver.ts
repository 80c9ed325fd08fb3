import { missing } from '../../sim/primitives/values/missing.ts';

/** A run whose steps may continue asynchronously, as those of programs do. */
export interface UnsettledRun {
  /** Handles one event. Returns false if the run is over. */
  step(): boolean;
  /** Whether a program's step is still in progress. */
  readonly unsettled: boolean;
  /**
   * Whether any node runs a program. If so, {@link RunDriver} drives every step; otherwise it takes over only
   * from the first step that does not finish synchronously.
   */
  readonly hasPrograms?: boolean;
  /** Ends the step in progress. */
  settle(): void;
}

/** Lets the promises and ticks of each step of a run settle before the next event. */
export interface RunDriver {
  /** Ends the current step, and handles up to `events` more. Returns false if the run has ended. */
  advance(events: number): Promise<boolean>;
  /** Cleans up after the run has ended or been abandoned. */
  end(): void;
}

let createDriver: ((run: UnsettledRun) => RunDriver) | null = null;

/**
 * Registers the driver of runs with programs. The code of programs does this when it is loaded, so a run of
 * state machines need not load it.
 */
export function registerRunDriver(create: (run: UnsettledRun) => RunDriver): void {
  createDriver = create;
}

/** Creates the driver of a run with programs. */
export function driverOf(run: UnsettledRun): RunDriver {
  return createDriver?.(run) ?? missing('the driver of runs with programs');
}
