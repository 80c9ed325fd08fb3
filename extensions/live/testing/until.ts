import { setTimeout as sleep } from 'node:timers/promises';

const POLL_INTERVAL_MS = 10;

/** The timeout for a condition in a test, in milliseconds. It is long enough for the slowest machine. */
const TIMEOUT_MS = 60_000;

/**
 * Polls `check` until it returns a non-null value, and resolves with that value. Rejects with the message
 * from `missing` on a timeout.
 */
export async function until<T>(check: () => Promise<T | null> | T | null, missing: () => string): Promise<T> {
  const late = performance.now() + TIMEOUT_MS;
  for (;;) {
    const found = await check();
    if (found !== null) return found;
    if (performance.now() > late) throw new Error(missing());
    await sleep(POLL_INTERVAL_MS);
  }
}
