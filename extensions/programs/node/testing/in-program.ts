import { join } from 'node:path';
import type { RunningProgram } from '../../runtime/running-program.ts';
import { simulate } from '../../script/simulate.ts';
import { inlineProgram } from '../../testing/inline-program.ts';
import { temporaryProject } from '../../../../platform/testing/temporary-project.ts';
import { logsOf } from '../../testing/logs-of.ts';

/** Runs an action in a program named `app`, which starts 2 s into the run. Returns or throws what the action does. */
export async function inProgram<R>(
  action: (running: RunningProgram) => R | Promise<R>,
  seed = 1,
): Promise<R> {
  let result: Promise<R> | undefined;
  const node = inlineProgram((running) => ({
    async run() {
      result = Promise.resolve(running).then(action);
      await result.catch(() => undefined);
    },
  }));
  await simulate(seed, async (world) => {
    await world.sleep('2s');
    await world.start('app', node);
    await world.call('app', 'run');
  });
  return result as Promise<R>;
}

/** Runs CommonJS code as a program for one second, and returns the lines that it logs. */
export function logsOfCode(code: string): Promise<readonly string[]> {
  return logsOf(join(temporaryProject({ 'package.json': {}, 'app.js': code }), 'app.js'));
}
