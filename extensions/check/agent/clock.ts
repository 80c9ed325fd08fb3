import timers from 'node:timers';
import { liveContext } from './context.ts';
import { patch } from './patch.ts';
import { callerFiles, callerNames } from './stacks.ts';

/** The timer functions are saved at startup, because tests may replace the global ones with fakes. */
const { setTimeout: realSetTimeout } = timers;
const realNow = performance.now.bind(performance);

/**
 * A timer counts as a deadline only from this delay upwards. Shorter timers are assumed to be the service's own work.
 */
const MIN_DEADLINE_MS = 200;
/** A timer that a watched request sets with at least this delay does not fire until the experiments are over. */
const MIN_POSTPONED_MS = 20;
/** MongoDB's driver waits this long after a broken connection before it checks the server again, in this function. */
const MONGODB_RECHECK = { ms: 500, caller: /\/node_modules\/mongodb\/lib\/\S+ _?reschedule$/ };
const RUNNER_FILE = /\/(?:mocha\/lib|@vitest\/runner|vitest\/dist)\//;
/** The number of stack frames that is enough to find the direct caller of a clock, below the agent's own frames. */
const CLOCK_FRAMES = 8;

/** A monotonic time in milliseconds, which tests cannot fake. */
export function now(): number {
  return realNow();
}

/** Waits in real time, whether the tests fake timers or not. */
export function sleep(ms: number): Promise<void> {
  return new Promise((resolve) => realSetTimeout(resolve, ms));
}

/**
 * Hides the time that experiments take from timeouts. It postpones the long timers of the whole process, but
 * only the test runner reads an adjusted clock: the service reads the true time.
 */
export class RunnerClock {
  /**
   * Whether this process is serving copies of requests. Timers that are set meanwhile are not postponed.
   * `start-agent.ts` writes it when the hub pauses and resumes the process.
   */
  isServing = false;
  /** The number of pauses in progress. They may overlap, and each `pause` needs one `resume`. */
  private depth = 0;
  /** The number of pauses ever begun. A timer that sees it change has overlapped with one. */
  private pauses = 0;
  private pausedAt = 0;
  /** The total time of pauses. While `depth` is positive, the time from `pausedAt` on is not included. */
  private hiddenMs = 0;

  pause(): void {
    if (this.depth === 0) this.pausedAt = now();
    this.depth += 1;
    this.pauses += 1;
  }

  resume(): void {
    this.depth -= 1;
    if (this.depth === 0) this.hiddenMs += Math.floor(now() - this.pausedAt);
  }

  /** `runner` names the test runner of this process, if it also compares the clock before and after a test. */
  install(runner: 'vitest' | 'mocha' | null): void {
    for (const owner of [timers, globalThis])
      patch(owner, 'setTimeout', (_self, args, original) => this.setTimeout(args, original));
    if (runner === 'vitest')
      for (const owner of [Date, performance]) {
        const read = owner.now.bind(owner);
        patch(owner, 'now', () => read() - this.hiddenFromCaller());
      }
    if (runner === 'mocha') {
      globalThis.Date = new Proxy(Date, {
        construct: (RealDate, args, subclass) => {
          const hidden = args.length === 0 ? this.hiddenFromCaller() : 0;
          return Reflect.construct(
            RealDate,
            hidden === 0 ? args : [RealDate.now() - hidden],
            subclass,
          ) as Date;
        },
      });
      Date.prototype.constructor = Date;
    }
  }

  private hiddenFromCaller(): number {
    const hidden = this.hiddenMs + (this.depth > 0 ? Math.floor(now() - this.pausedAt) : 0);
    return hidden > 0 && RUNNER_FILE.test(callerFiles(CLOCK_FRAMES)[0] ?? '') ? hidden : 0;
  }

  /**
   * Sets a timer that restarts instead of firing if it has overlapped with a pause. It remains the same timer object,
   * so it can still be cleared.
   */
  private setTimeout(
    [callback, delay, ...rest]: unknown[],
    original: (...args: unknown[]) => unknown,
  ): unknown {
    // The server is known to be up, and each injected fault would cost half a second.
    if (
      this.isServing &&
      Number(delay) <= MONGODB_RECHECK.ms &&
      MONGODB_RECHECK.caller.test(callerNames(CLOCK_FRAMES)[0] ?? '')
    )
      return original(callback, 0, ...rest);
    const threshold = liveContext()?.isCopy === false ? MIN_POSTPONED_MS : MIN_DEADLINE_MS;
    if (typeof callback !== 'function' || !(Number(delay) >= threshold) || this.isServing)
      return original(callback, delay, ...rest);
    // NaN equals nothing, so a timer that starts or expires during a pause always restarts.
    const mark = (): number => (this.depth > 0 ? NaN : this.pauses);
    let startedAfter = mark();
    const timer = original(() => {
      if (startedAfter === mark()) {
        Reflect.apply(callback, timer, rest);
        return;
      }
      startedAfter = mark();
      timer.refresh();
    }, delay) as NodeJS.Timeout;
    return timer;
  }
}
