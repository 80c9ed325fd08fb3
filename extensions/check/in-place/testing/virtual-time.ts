import { syncBuiltinESMExports } from 'node:module';
import timers from 'node:timers/promises';
import { onTestFinished, vi } from 'vitest';

/** Code without real I/O has come to rest after this many turns of the event loop. */
const TURNS = 3;
const MAX_TIMERS = 100_000;

/** Waits on the global timer, which may be a fake. */
export const delay = (ms: number): Promise<void> => new Promise((resolve) => setTimeout(resolve, ms));

/** Returns the milliseconds that some work takes, and its result. */
export async function timed<T>(work: Promise<T>): Promise<readonly [ms: number, result: T]> {
  const began = performance.now();
  const result = await work;
  return [Math.round(performance.now() - began), result];
}

/** Wraps a test without real I/O, so that the clock jumps to the next timer whenever the test waits. */
export function inVirtualTime<Args extends unknown[]>(
  test: (...args: Args) => Promise<void>,
): (...args: Args) => Promise<void> {
  return async function (...args) {
    const real = { setTimeout: timers.setTimeout, setImmediate: timers.setImmediate };
    let quietTurns = 0;
    vi.useFakeTimers({ now: 0, toFake: ['setTimeout', 'clearTimeout', 'Date', 'performance'] });
    Object.assign(timers, {
      setTimeout: (ms: number, value: unknown) => delay(ms).then(() => value),
      setImmediate: () => real.setImmediate().then(() => (quietTurns = 0)),
    });
    syncBuiltinESMExports();
    onTestFinished(() => {
      vi.restoreAllMocks();
      vi.useRealTimers();
      Object.assign(timers, real);
      syncBuiltinESMExports();
    });
    // At time 0, a sum of times would equal their difference.
    vi.advanceTimersByTime(10_000);
    let hasEnded = false;
    const result = test(...args).finally(() => (hasEnded = true));
    result.catch(() => undefined);
    for (let count = 0; count < MAX_TIMERS; count += 1) {
      for (quietTurns = 0; quietTurns < TURNS; quietTurns += 1) await real.setImmediate();
      if (hasEnded) return result;
      vi.advanceTimersToNextTimer();
    }
    throw new Error('the test does not end in virtual time');
  };
}
