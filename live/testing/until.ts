import { setTimeout as sleep } from 'node:timers/promises';

const LOOK_MS = 10;

/** The timeout for a condition in a test, in milliseconds. It is long enough for the slowest machine. */
const LATEST_MS = 60_000;

/**
 * Polls `check` until it returns a non-null value, and resolves with that value. Rejects with the message
 * from `missing` on a timeout.
 */
export async function until<T>(look: () => Promise<T | null> | T | null, missing: () => string): Promise<T> {
  const late = performance.now() + LATEST_MS;
  for (;;) {
    const found = await look();
    if (found !== null) return found;
    if (performance.now() > late) throw new Error(missing());
    await sleep(LOOK_MS);
  }
}
