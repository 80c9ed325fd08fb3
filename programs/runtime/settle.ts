import type { RunningProgram } from './running-program.ts';
import { restoreBuiltins } from './isolation/builtin-changes.ts';
import { running, takeStarted, uncaught } from './current.ts';
import { useVirtualReadlineClock } from './patches/readline-clock.ts';
import { keepTicksFast } from './patches/fast-ticks.ts';
import { isWaitedFor, whenDone } from './real-work.ts';
import { setWarnings } from './patches/warnings.ts';
import { setStreamDefaults } from './patches/stream-defaults.ts';
import { setWatchdog } from './watchdog/watchdog.ts';

// As early as can be: by the first run of a program it may be too late.
keepTicksFast();

/** A run whose steps may go on after the call, as those of programs do. */
export interface UnsettledRun {
  /** Handles one event. Returns false if the run is over. */
  step(): boolean;
  /** Whether the step of a program goes on. */
  readonly unsettled: boolean;
  /** Whether any node runs a program: then all steps are made by {@link Settling}. Absent: only those that follow one. */
  readonly hasPrograms?: boolean;
  /** Ends it. */
  settle(): void;
}

/** So many turns of the event loop are asked for at once: what the system does between two of them takes longer than a step. */
const TURNS = 64;

/** Carries out a run with programs: lets each step come to its end before the next event. */
export class Settling {
  private readonly run: UnsettledRun;
  private errors: CaughtErrors | null = null;
  private restore: readonly (() => void)[] = [];
  private readonly programs: RunningProgram[] = [];

  constructor(run: UnsettledRun) {
    this.run = run;
  }

  /**
   * Ends the step that goes on, and handles so many events more. Returns false if the run is over.
   *
   * Node calls back only after all promises and ticks have settled.
   */
  advance(events: number): Promise<boolean> {
    setWatchdog(true);
    const errors = (this.errors ??= catchErrors());
    if (this.restore.length === 0)
      this.restore = [setStreamDefaults(), useVirtualReadlineClock(), setWarnings()];
    const { run } = this;
    return new Promise((resolve, reject) => {
      let left = events;
      let turns: NodeJS.Immediate[] = [];
      const end = (finish: () => void): void => {
        for (const each of turns) clearImmediate(each);
        turns = [];
        setWatchdog(false);
        finish();
      };
      const turn = (): void => {
        // An error keeps Node from going on with what else was to be done in the step: that is done in the next turn.
        if (errors.takeAny()) return;
        if (isWaitedFor()) {
          for (const each of turns) clearImmediate(each);
          whenDone(ask);
          return;
        }
        guarded(() => {
          if (run.unsettled) run.settle();
          // The watchdog may discard the stack of a step, which Node's list of immediates would not survive.
          process.nextTick(guarded, steps);
        });
      };
      const steps = (): void => {
        this.programs.push(...takeStarted());
        for (; left > 0 && !run.unsettled; left -= 1) {
          if (run.step()) continue;
          end(() => resolve(false));
          return;
        }
        if (!run.unsettled) end(() => resolve(true));
      };
      const guarded = (action: () => void): void => {
        try {
          action();
        } catch (error) {
          end(() => reject(error instanceof Error ? error : new Error(String(error))));
        }
      };
      const ask = (): void => {
        turns = Array.from({ length: TURNS }, () => setImmediate(turn));
        turns.push(setImmediate(ask));
      };
      ask();
    });
  }

  /** The run is over, or is given up. */
  end(): void {
    for (const program of [...this.programs, ...takeStarted()]) program.dispose();
    restoreBuiltins();
    this.errors?.end();
    this.errors = null;
    for (const each of this.restore) each();
    this.restore = [];
  }
}

/** Carries a run out to its end. */
export async function runToEnd(run: UnsettledRun): Promise<void> {
  const settling = new Settling(run);
  try {
    while (!run.unsettled && run.hasPrograms !== true) if (!run.step()) return;
    while (await settling.advance(Infinity));
  } finally {
    settling.end();
  }
}

const EVENTS = ['uncaughtException', 'unhandledRejection'] as const;

/** Errors of programs, while they run. */
interface CaughtErrors {
  /** Whether there was one since the last call. */
  takeAny(): boolean;
  /** From now on they are those of the process again. */
  end(): void;
}

/**
 * From now on, errors that nothing in a program catches go to the program, and not to the process that simulates it: nor to a test
 * runner that listens for them.
 */
function catchErrors(): CaughtErrors {
  let isNew = false;
  const restore = EVENTS.map((event) => {
    const before = process.listeners(event as 'uncaughtException');
    process.removeAllListeners(event);
    const listener = (error: unknown, origin: unknown): void => {
      isNew = true;
      if (!uncaught(error, event === 'unhandledRejection' ? origin : null)) throw error;
    };
    process.on(event, listener);
    return () => {
      process.removeListener(event, listener);
      for (const each of before) process.on(event as 'uncaughtException', each);
    };
  });
  const handled = (promise: Promise<unknown>): void =>
    void running()?.process.emit('rejectionHandled', promise);
  process.on('rejectionHandled', handled);
  return {
    takeAny() {
      const was = isNew;
      isNew = false;
      return was;
    },
    end() {
      for (const each of restore) each();
      process.removeListener('rejectionHandled', handled);
    },
  };
}
