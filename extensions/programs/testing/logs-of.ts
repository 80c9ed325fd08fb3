import { program } from '../runtime/program.ts';
import type { ProgramOptions } from '../runtime/program-options.ts';
import { simulate } from '../script/simulate.ts';

/** Runs a program for one second, and returns the lines that it logs. */
export async function logsOf(file: string, options: ProgramOptions = {}): Promise<readonly string[]> {
  let logs: readonly string[] = [];
  await simulate(1, async (world) => {
    await world.start('app', program(file, { restart: false, ...options }));
    await world.sleep('1s');
    logs = world.logs('app');
  });
  return logs;
}
