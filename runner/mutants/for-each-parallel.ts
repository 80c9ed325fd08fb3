import type { Interrupt } from '../host/interrupt.ts';

/** Tells work that it must end, because Ctrl-C was pressed or other work has failed. */
export type Stop = Pick<Interrupt, 'pressed' | 'onPress'>;

/**
 * Calls `work` for each item, at most `jobs` at a time, until all are done or Ctrl-C was pressed.
 *
 * The first error stops the other calls, and is thrown only when all of them have ended. So no child process outlives
 * this function, and the caller can remove their files.
 */
export async function forEachParallel<T>(
  all: readonly T[],
  jobs: number,
  interrupt: Stop,
  work: (each: T, stop: Stop) => Promise<void>,
): Promise<void> {
  let isStopped = false;
  const actions: (() => void)[] = [];
  const stopAll = (): void => {
    isStopped = true;
    for (const action of actions.splice(0)) action();
  };
  const stop: Stop = {
    pressed: () => isStopped,
    onPress(action) {
      if (isStopped) action();
      else actions.push(action);
    },
  };
  interrupt.onPress(stopAll);
  const errors: unknown[] = [];
  const queue = [...all];
  const worker = async (): Promise<void> => {
    try {
      for (let next = queue.shift(); next !== undefined && !stop.pressed(); next = queue.shift())
        await work(next, stop);
    } catch (error) {
      errors.push(error);
      stopAll();
    }
  };
  await Promise.all(Array.from({ length: Math.min(jobs, queue.length) }, worker));
  if (errors.length > 0) throw errors[0];
}
