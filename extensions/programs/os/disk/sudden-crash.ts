import type { DiskMoment } from '../../../../sim/index.ts';
import { ExitError, program } from '../../runtime/current.ts';
import { SIGNALS } from '../../runtime/signals.ts';

/**
 * Kills the program here if a crash is waiting for this point (a file change or a sync). Synchronous code cannot be
 * stopped from outside, so the program polls.
 *
 * @throws {ExitError} in that case, as `process.exit` does
 */
export function crashAt(crashPoint: DiskMoment): void {
  const { kernel, process, termination } = program();
  // The plan's signals go only to the main program, not to its children.
  const isMainProcess = kernel.childProcesses !== null;
  const handled = !isMainProcess ? SIGNALS : process.listenerCount('SIGTERM') > 0 ? ['SIGTERM'] : [];
  const crash = kernel.out.takeCrash?.(crashPoint, handled) ?? null;
  if (crash === null) return;
  kernel.isCrashing = true;
  kernel.losesPower = crash.signal === undefined;
  termination.signal(process, crash.signal ?? 'SIGKILL');
  throw new ExitError();
}
