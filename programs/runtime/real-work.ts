/** Work on the real machine that the steps of programs wait for, such as that of a database: virtual time stands still meanwhile. */
let going = 0;
let resume: (() => void) | null = null;

/** Whether a step waits for the real machine. */
export function isWaitedFor(): boolean {
  return going > 0;
}

/** Calls back once, when nothing is waited for any more. */
export function whenDone(call: () => void): void {
  resume = call;
}

/** The step that goes on ends after this work, however long that takes. */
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

/** Keeps Node from ending while the work goes on. */
export async function awake<T>(work: () => Promise<T>): Promise<T> {
  const timer = setInterval(() => {}, 60_000);
  try {
    return await work();
  } finally {
    clearInterval(timer);
  }
}
