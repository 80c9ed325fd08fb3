import type { DiskMoment } from '../../../sim/index.ts';
import { ExitError, program } from '../../runtime/current.ts';
import { SIGNALS } from '../../runtime/signals.ts';

/**
 * Ends the program here if a crash has waited for this moment. Synchronous code cannot be stopped from outside, so the program asks.
 *
 * @throws {ExitError} then, as `process.exit` does: nothing that its code still does counts
 */
export function crashAt(moment: DiskMoment): void {
  const { kernel, process, termination } = program();
  // Signals of the plan are for the program that the machine has started.
  const isOwn = kernel.childProcesses !== null;
  const handled = !isOwn ? SIGNALS : process.listenerCount('SIGTERM') > 0 ? ['SIGTERM'] : [];
  const crash = kernel.out.takeCrash?.(moment, handled) ?? null;
  if (crash === null) return;
  kernel.isStruck = true;
  kernel.losesPower = crash.signal === undefined;
  termination.signal(process, crash.signal ?? 'SIGKILL');
  throw new ExitError();
}
