import { performance } from 'node:perf_hooks';

/** A script that times out within this time may do so while the watchdog is discarding its stack. */
const MARGIN_MS = 1000;

/** The real times at which the running `vm` scripts time out, with the innermost script last. */
const deadlines: number[] = [];

/** Runs a `vm` script that has a timeout in real milliseconds. */
export function runTimedScript<Result>(timeoutMs: number, run: () => Result): Result {
  const depth = deadlines.push(performance.now() + timeoutMs) - 1;
  try {
    return run();
  } finally {
    // The timeout of this script skips the `finally` blocks of the scripts inside it.
    deadlines.length = Math.min(deadlines.length, depth);
  }
}

/**
 * Whether a running script is about to time out. Node then cancels the termination of the stack, even one that the
 * watchdog has requested, and the inspector refuses all further requests until the step ends.
 */
export function isScriptTimingOut(): boolean {
  return deadlines.some((deadline) => deadline - performance.now() < MARGIN_MS);
}

/** Forgets the running scripts, whose stack is being discarded. */
export function forgetTimedScripts(): void {
  deadlines.length = 0;
}
