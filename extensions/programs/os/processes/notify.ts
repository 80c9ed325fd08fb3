import { currentProgramOrNull } from '../../runtime/current.ts';
import type { RunningProgram } from '../../runtime/running-program.ts';

/** Latency of a notification between programs on one machine. */
const NOTIFY_MICROS = 20;

/** Runs an action in another program of the same machine, in a step of its own. */
export function notify(to: RunningProgram, action: () => void, delay = NOTIFY_MICROS): void {
  // The current program may have just exited.
  const from = currentProgramOrNull()?.kernel ?? to.kernel;
  const due = Math.max(from.now, to.kernel.now) + delay;
  const act = (): void => {
    if (to.termination.exitCode === null) action();
  };
  to.kernel.timers.add(due, act, null, from.event);
  if (from.self !== to.kernel.self) from.out.wake?.(to.kernel.self);
}
