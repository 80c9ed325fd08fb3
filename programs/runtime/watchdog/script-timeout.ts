import { PAUSE_AT, shared } from './heartbeat.ts';

/**
 * The time, in milliseconds, within which the watchdog is assumed to finish inspecting an interrupted step.
 * That normally takes a few milliseconds, unless it collects garbage.
 */
const MAX_INSPECTION_MS = 2000;

/**
 * Runs a script with the `timeout` of `node:vm`, and pauses the watchdog shortly before that expires. Node terminates
 * whichever code is running then, and only once: if that is an inspection, nothing can stop the script any more.
 */
export function pauseWatchdogBeforeTimeout<R>(timeoutMs: number, run: () => R): R {
  const outer = shared[PAUSE_AT] ?? 0;
  const own = Math.floor((process.uptime() * 1000 + timeoutMs - MAX_INSPECTION_MS) / 100);
  shared[PAUSE_AT] = outer === 0 ? own : Math.min(outer, own);
  try {
    return run();
  } finally {
    shared[PAUSE_AT] = outer;
  }
}
