import type { Interrupt } from '../../host/interrupt.ts';

/** Waits for something, but no longer than until Ctrl-C: null then. */
export type UntilPressed = <T>(action: () => Promise<T>) => Promise<T | null>;

/** What waits is remembered no longer than it waits, however often that is. */
export function untilPressed({ pressed, onPress }: Pick<Interrupt, 'pressed' | 'onPress'>): UntilPressed {
  const waiting = new Set<() => void>();
  onPress(() => {
    for (const stop of waiting) stop();
  });
  return (action) =>
    new Promise((resolve, reject) => {
      const stop = (): void => {
        resolve(null);
      };
      if (pressed()) {
        stop();
        return;
      }
      waiting.add(stop);
      action()
        .then(resolve, reject)
        .finally(() => waiting.delete(stop));
    });
}

/** Lets time pass. */
export function pause(milliseconds: number): Promise<void> {
  return new Promise((resolve) => {
    setTimeout(resolve, milliseconds);
  });
}

/** Does something on the way out, which a server that does not answer must not hold up. */
export async function briefly(action: () => Promise<unknown>): Promise<void> {
  let timer: NodeJS.Timeout | undefined;
  const over = new Promise((resolve) => {
    timer = setTimeout(resolve, TIMEOUT_MS);
  });
  await Promise.race([action().catch(() => undefined), over]);
  clearTimeout(timer);
}

const TIMEOUT_MS = 2_000;
