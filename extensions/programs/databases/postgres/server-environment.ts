import { START_OF_RUN } from '../../../../sim/format/text/run-times.ts';
import type { RunningProgram } from '../../runtime/running-program.ts';
import type { Server } from './server.ts';

/** Returns the virtual time as the real server sees it, in microseconds since the Unix epoch. */
export function serverTime({ kernel }: RunningProgram): number {
  return Math.round(START_OF_RUN * 1000 + kernel.now);
}

/** Gives the server, if one exists, the virtual time, a random seed and the state of its disk. */
export function syncMachineFile(
  server: Server | null,
  program: RunningProgram,
  time = serverTime(program),
): void {
  const { kernel, files } = program;
  // A standby would exit if it could not replay the log.
  server?.machine.set(time, kernel.random.int(0, 2 ** 48), files.disk.isFull && !server.isStandby);
}
