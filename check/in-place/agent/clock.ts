import timers from 'node:timers';
import { liveContext } from './context.ts';
import { patch } from './patch.ts';
import { callerFiles } from './stacks.ts';

/** Tests may replace the global functions with fake ones. */
const { setTimeout: realSetTimeout } = timers;
const realNow = performance.now.bind(performance);

/** A shorter timer is taken for the service's own work, and not for a deadline. */
const MIN_DEADLINE_MS = 200;
/** Work that a watched request has postponed by this much must wait until its data have been restored. */
const MIN_POSTPONED_MS = 20;
const RUNNER_FILE = /\/(?:mocha\/lib|@vitest\/runner|vitest\/dist)\//;
/** A clock is read by the runner directly, below the frames of the agent. */
const CLOCK_FRAMES = 8;

/** A monotonic time in milliseconds, which tests cannot fake. */
export function now(): number {
  return realNow();
}

/** Waits in real time, whether the tests fake timers or not. */
export function sleep(ms: number): Promise<void> {
  return new Promise((resolve) => realSetTimeout(resolve, ms));
}

/** Hides the time that experiments take from the test runner's timeouts. The service keeps the true time. */
export class RunnerClock {
  /** Whether this process serves copies, whose timers must run. */
  isServing = false;
  private depth = 0;
  private pauses = 0;
  private pausedAt = 0;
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

  /** A deadline whose time has overlapped with a pause starts again, as the same timer, so that it can still be cleared. */
  private setTimeout(
    [callback, delay, ...rest]: unknown[],
    original: (...args: unknown[]) => unknown,
  ): unknown {
    const threshold = liveContext()?.isCopy === false ? MIN_POSTPONED_MS : MIN_DEADLINE_MS;
    if (typeof callback !== 'function' || !(Number(delay) >= threshold) || this.isServing)
      return original(callback, delay, ...rest);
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
