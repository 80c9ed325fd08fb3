/**
 * Number of real operations, such as a database's, that the current step waits for. Virtual time stands still
 * meanwhile.
 */
let going = 0;
let resume: (() => void) | null = null;

/** Whether a step waits for the real machine. */
export function isWaitedFor(): boolean {
  return going > 0;
}

/** Calls back once, when all real work has completed. */
export function whenDone(call: () => void): void {
  resume = call;
}

/** Runs real work; the current step ends only after it, however long that takes. */
export async function waitedFor<T>(work: () => Promise<T>): Promise<T> {
  going += 1;
  try {
    return await awake(work);
  } finally {
    going -= 1;
    if (going === 0 && resume !== null) {
      setImmediate(resume);
      resume = null;
    }
  }
}

/** Keeps Node's event loop alive during the work. */
export async function awake<T>(work: () => Promise<T>): Promise<T> {
  const timer = setInterval(() => {}, 60_000);
  try {
    return await work();
  } finally {
    clearInterval(timer);
  }
}
