import type { Interrupt } from '../../host/interrupt.ts';

/** Awaits an action, but returns null as soon as Ctrl-C is pressed. */
export type UntilPressed = <T>(action: () => Promise<T>) => Promise<T | null>;

/**
 * Creates an {@link UntilPressed} for an interrupt. It forgets each action when that settles, so repeated use
 * does not leak memory.
 */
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

/** Resolves after the given time. */
export function pause(milliseconds: number): Promise<void> {
  return new Promise((resolve) => {
    setTimeout(resolve, milliseconds);
  });
}

/**
 * Awaits a cleanup action for at most two seconds and ignores its errors, so that an unresponsive server
 * cannot block the exit.
 */
export async function withCleanupTimeout(action: () => Promise<unknown>): Promise<void> {
  let timer: NodeJS.Timeout | undefined;
  const over = new Promise((resolve) => {
    timer = setTimeout(resolve, TIMEOUT_MS);
  });
  await Promise.race([action().catch(() => undefined), over]);
  clearTimeout(timer);
}

const TIMEOUT_MS = 2_000;
