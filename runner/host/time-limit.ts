import type { YieldNow } from './slices.ts';

/** Thrown to abandon work whose time limit has passed. */
export class OutOfTime extends Error {}

/** Wraps a `yieldNow` so that it throws {@link OutOfTime} once `ms` milliseconds have passed. */
export function withTimeLimit(clock: () => number, ms: number, yieldNow: YieldNow): YieldNow {
  const end = clock() + ms;
  return async (position) => {
    await yieldNow(position);
    if (clock() >= end) throw new OutOfTime();
  };
}

/** Returns the result of `work`, or `instead` if the work ran out of time. */
export async function orOnTimeout<Result>(work: () => Promise<Result>, instead: Result): Promise<Result> {
  try {
    return await work();
  } catch (error) {
    // If it is thrown inside a run of a user's system, it can come back wrapped as that system's error.
    if (error instanceof OutOfTime || (error as Error).cause instanceof OutOfTime) return instead;
    throw error;
  }
}
