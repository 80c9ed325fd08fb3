import { count, duration } from '../../sim/format/text/number-format.ts';
import { CommandError } from './command-error.ts';
import type { YieldNow, RunPosition } from './slices.ts';
import type { Host } from './host.ts';

/** Tracks whether Ctrl-C was pressed during an operation. */
export interface Interrupt {
  /** Whether Ctrl-C was pressed. */
  pressed(): boolean;
  /** Calls `action` when Ctrl-C is pressed, or at once if it already was. */
  onPress(action: () => void): void;
  /** Yields to the event loop, and throws a {@link CommandError} of kind `interrupted` if Ctrl-C was pressed. */
  readonly yieldNow: YieldNow;
}

/** Listens for Ctrl-C until `stopListening` is called. */
export function listenForInterrupt(host: Host): Interrupt & { readonly stopListening: () => void } {
  let pressed = false;
  const actions: (() => void)[] = [];
  const stopListening = host.onInterrupt(() => {
    pressed = true;
    for (const action of actions) action();
  });
  return {
    stopListening,
    pressed: () => pressed,
    onPress(action) {
      if (pressed) action();
      else actions.push(action);
    },
    yieldNow: async (reach) => {
      await host.yieldNow();
      if (pressed) throw interruptedAt(reach);
    },
  };
}

/** Listens for Ctrl-C while `work` lasts. */
export async function interruptible<T>(host: Host, work: (interrupt: Interrupt) => Promise<T>): Promise<T> {
  const interrupt = listenForInterrupt(host);
  try {
    return await work(interrupt);
  } finally {
    interrupt.stopListening();
  }
}

/** Returns the error for an interrupted run, which says how far the run got. */
export function interruptedAt({ now, events }: RunPosition): CommandError {
  const far = `${duration(now / 1000)} of virtual time and ${count(events)} events`;
  return new CommandError('interrupted', `interrupted after ${far}: there is no verdict`);
}
