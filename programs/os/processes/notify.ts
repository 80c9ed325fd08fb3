import { running } from '../../runtime/current.ts';
import type { RunningProgram } from '../../runtime/running-program.ts';

/** How long one program takes to tell another of the same machine something. */
const NOTIFY_MICROS = 20;

/** Does something in another program of the same machine, in a step of its own. */
export function notify(to: RunningProgram, action: () => void, delay = NOTIFY_MICROS): void {
  // The program whose step it is may have just ended.
  const from = running()?.kernel ?? to.kernel;
  const due = Math.max(from.now, to.kernel.now) + delay;
  const act = (): void => {
    if (to.termination.exitCode === null) action();
  };
  to.kernel.timers.add(due, act, null, from.event);
  if (from.self !== to.kernel.self) from.out.wake?.(to.kernel.self);
}
