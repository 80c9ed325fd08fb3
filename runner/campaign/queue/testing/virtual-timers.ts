/** Runs asynchronous code on a virtual clock, replacing `setTimeout` and `clearTimeout` until it finishes. */
export async function onVirtualClock<R>(action: (clock: () => number) => Promise<R>): Promise<R> {
  const real = { setTimeout, clearTimeout };
  /** The pending timers, by the millisecond in which they are due. */
  const timers = new Map<number, (() => void)[]>();
  const cleared = new WeakSet<object>();
  let now = 0;
  Object.assign(globalThis, {
    setTimeout(callback: () => void, ms: number): object {
      const due = now + Math.max(1, Math.round(ms));
      const timer = (): void => void (cleared.has(timer) || callback());
      timers.set(due, [...(timers.get(due) ?? []), timer]);
      return timer;
    },
    clearTimeout: (timer: object = {}) => void cleared.add(timer),
  });
  try {
    const state = { isOver: false };
    const result = action(() => now);
    const end = (): void => void (state.isOver = true);
    result.then(end, end);
    for (;;) {
      await new Promise(setImmediate);
      if (state.isOver) return await result;
      if (timers.size === 0) throw new Error(`after ${now} ms, all wait for each other`);
      while (!timers.has(now)) now += 1;
      const due = timers.get(now) ?? [];
      timers.delete(now);
      for (const timer of due) timer();
    }
  } finally {
    Object.assign(globalThis, real);
  }
}
