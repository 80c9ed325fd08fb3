import { stopRecordingSenders } from './labels/sending-lines.ts';
import type { RunningProgram } from './running-program.ts';
import { restoreBuiltins } from './isolation/builtin-changes.ts';
import { refuseBrokenIteration } from './isolation/broken-iteration.ts';
import { currentProgramOrNull, takeStarted, dispatchUncaught } from './current.ts';
import { useVirtualReadlineClock } from './patches/readline-clock.ts';
import { finishPendingLoads, hasPendingLoads } from './pending-loads.ts';
import { hasPendingRealWork, onRealWorkDone } from './real-work.ts';
import { redirectWarnings } from './patches/warnings.ts';
import { disableColors } from './patches/colors.ts';
import { replaceBlobStreams } from './patches/blob-streams.ts';
import { setWatchdog, watchPrograms } from '../../../platform/watchdog/watchdog.ts';
import type { RunDriver, UnsettledRun } from '../../../platform/programs/run-driver.ts';
import { stopProgram } from './stop-program.ts';

/**
 * The number of immediates scheduled per batch. Batching pays off because Node's work between two event loop
 * iterations takes longer than a step.
 */
const IMMEDIATES_PER_BATCH = 64;

/**
 * Drives a run with programs: lets each step's promises and ticks settle before the next event.
 *
 * Each *turn* is one immediate: it settles the step in progress, and then, in a tick, handles events until
 * one leaves a step unsettled. `advance` may be called repeatedly. It patches the real process, and `end`
 * must undo that even after a failure. The patches and the current program are global, so runs must not
 * overlap.
 */
export class ProgramDriver implements RunDriver {
  private readonly run: UnsettledRun;
  private errors: CaughtErrors | null = null;
  /**
   * The functions that undo the patches. It is empty, and `errors` is null, before `advance` and after `end`.
   */
  private restore: readonly (() => void)[] = [];
  /** Every start of a program in the run, including children and exited ones, for `end` to dispose of. */
  private readonly programs: RunningProgram[] = [];

  constructor(run: UnsettledRun) {
    this.run = run;
  }

  /**
   * Ends the current step, and handles up to `events` more. Returns false if the run has ended.
   *
   * Node runs an immediate only after all promises and ticks have settled.
   */
  advance(events: number): Promise<boolean> {
    if (hasPendingLoads()) return finishPendingLoads().then(() => this.advance(events));
    watchPrograms(stopProgram);
    const errors = (this.errors ??= catchErrors());
    if (this.restore.length === 0)
      this.restore = [replaceBlobStreams(), useVirtualReadlineClock(), redirectWarnings(), disableColors()];
    const { run } = this;
    return new Promise((resolve, reject) => {
      let remaining = events;
      let turns: NodeJS.Immediate[] = [];
      const end = (finish: () => void): void => {
        for (const each of turns) clearImmediate(each);
        turns = [];
        setWatchdog(false);
        finish();
      };
      const turn = (): void => {
        // An uncaught error interrupts the step's remaining ticks: they run before the next immediate.
        if (errors.takeAny()) return;
        // The step is waiting for the real machine, so stop turning the event loop until that work is done.
        if (hasPendingRealWork()) {
          for (const each of turns) clearImmediate(each);
          onRealWorkDone(scheduleTurns);
          return;
        }
        runGuarded(() => {
          refuseBrokenIteration();
          if (run.unsettled) run.settle();
          // The watchdog may discard the stack of a step, which Node's list of immediates would not survive.
          process.nextTick(runGuarded, runSteps);
        });
      };
      const runSteps = (): void => {
        this.programs.push(...takeStarted());
        for (; remaining > 0 && !run.unsettled; remaining -= 1) {
          if (run.step()) continue;
          end(() => resolve(false));
          return;
        }
        if (!run.unsettled) end(() => resolve(true));
      };
      const runGuarded = (action: () => void): void => {
        try {
          action();
        } catch (error) {
          end(() => reject(error instanceof Error ? error : new Error(String(error))));
        }
      };
      const scheduleTurns = (): void => {
        turns = Array.from({ length: IMMEDIATES_PER_BATCH }, () => setImmediate(turn));
        turns.push(setImmediate(scheduleTurns));
      };
      scheduleTurns();
    });
  }

  /** Cleans up after the run has ended or been abandoned. */
  end(): void {
    for (const program of [...this.programs, ...takeStarted()]) program.dispose();
    stopRecordingSenders();
    restoreBuiltins();
    this.errors?.end();
    this.errors = null;
    for (const each of this.restore) each();
    this.restore = [];
  }
}

/** Drives a run to its end. */
export async function runToEnd(run: UnsettledRun): Promise<void> {
  const driver = new ProgramDriver(run);
  try {
    while (!run.unsettled && run.hasPrograms !== true) if (!run.step()) return;
    while (await driver.advance(Infinity));
  } finally {
    driver.end();
  }
}

/** Drives a run of programs to its end, or until the condition, which is checked before each step, no longer holds. */
export function runWhile(run: UnsettledRun, continues: () => boolean): Promise<void> {
  return runToEnd({
    hasPrograms: true,
    step: () => continues() && run.step(),
    settle: () => run.settle(),
    get unsettled() {
      return run.unsettled;
    },
  });
}

const EVENTS = ['uncaughtException', 'unhandledRejection'] as const;

/** A handle to the interception of programs' uncaught errors. */
interface CaughtErrors {
  /** Returns whether an uncaught error has occurred since the last call. */
  takeAny(): boolean;
  /** Restores the process's own error listeners. */
  end(): void;
}

/**
 * Routes uncaught errors to the current program, instead of to the simulator's process or a test runner's listeners.
 */
function catchErrors(): CaughtErrors {
  let isNew = false;
  const restore = EVENTS.map((event) => {
    const before = process.listeners(event as 'uncaughtException');
    process.removeAllListeners(event);
    const listener = (error: unknown, origin: unknown): void => {
      isNew = true;
      if (!dispatchUncaught(error, event === 'unhandledRejection' ? origin : null)) throw error;
    };
    process.on(event, listener);
    return () => {
      process.removeListener(event, listener);
      for (const each of before) process.on(event as 'uncaughtException', each);
    };
  });
  const onRejectionHandled = (promise: Promise<unknown>): void =>
    void currentProgramOrNull()?.process.emit('rejectionHandled', promise);
  process.on('rejectionHandled', onRejectionHandled);
  return {
    takeAny() {
      const was = isNew;
      isNew = false;
      return was;
    },
    end() {
      for (const each of restore) each();
      process.removeListener('rejectionHandled', onRejectionHandled);
    },
  };
}
