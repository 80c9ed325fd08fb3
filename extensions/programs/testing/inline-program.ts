import { program } from '../runtime/current.ts';
import type { ProgramProcess } from '../../../platform/programs/loadable-process.ts';
import { createProgramProcess } from '../runtime/program-process.ts';
import type { RunningProgram } from '../runtime/running-program.ts';

/**
 * A node whose code is a function of the test, which can import the simulated modules directly. `main` runs at each
 * start, and returns the functions for `world.call`.
 */
export function inlineProgram(
  main: (running: RunningProgram) => object,
  { args = [], env = {} }: { args?: readonly string[]; env?: Record<string, string> } = {},
): ProgramProcess {
  const start = (): object => {
    program().hasLoaded = true;
    return main(program());
  };
  const code = { digest: '', hasAssertions: false, start };
  return createProgramProcess(
    () => Promise.resolve(code),
    { file: '/app', args, env, files: {}, restart: false },
    null,
  );
}
