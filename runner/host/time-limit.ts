import type { YieldNow } from './slices.ts';

/** Work is left in the middle, since its time is over. */
export class OutOfTime extends Error {}

/** Lets others have a turn, and ends the work that does so when this time has passed since now. */
export function limited(clock: () => number, ms: number, yieldNow: YieldNow): YieldNow {
  const end = clock() + ms;
  return async (reach) => {
    await yieldNow(reach);
    if (clock() >= end) throw new OutOfTime();
  };
}

/** What the work results in, or `instead` if its time was over before. */
export async function inTime<Result>(work: () => Promise<Result>, instead: Result): Promise<Result> {
  try {
    return await work();
  } catch (error) {
    // Thrown within a run of the user's system, it can come back as one of its errors.
    if (error instanceof OutOfTime || (error as Error).cause instanceof OutOfTime) return instead;
    throw error;
  }
}
