import { suspendHeartbeat } from '../../../platform/watchdog/heartbeat.ts';

/**
 * Number of real operations, such as a database's, that the current step waits for. Virtual time stands still
 * meanwhile.
 */
let pendingCount = 0;
let resume: (() => void) | null = null;

/** Returns whether the current step is waiting for work on the real machine. */
export function hasPendingRealWork(): boolean {
  return pendingCount > 0;
}

/** Calls back once, when all real work has completed. */
export function onRealWorkDone(callback: () => void): void {
  resume = callback;
}

/** Runs real work; the current step ends only after it, however long that takes. */
export async function runRealWork<T>(work: () => Promise<T>): Promise<T> {
  pendingCount += 1;
  suspendHeartbeat(true);
  try {
    return await keepEventLoopAlive(work);
  } finally {
    pendingCount -= 1;
    suspendHeartbeat(pendingCount > 0);
    if (pendingCount === 0 && resume !== null) {
      setImmediate(resume);
      resume = null;
    }
  }
}

/** Keeps Node's event loop alive during the work. */
export async function keepEventLoopAlive<T>(work: () => Promise<T>): Promise<T> {
  const timer = setInterval(() => {}, 60_000);
  try {
    return await work();
  } finally {
    clearInterval(timer);
  }
}
