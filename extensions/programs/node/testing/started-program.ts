import { join } from 'node:path';
import { loadProgramCode } from '../../runtime/modules/code.ts';
import { temporaryProject } from '../../../../platform/testing/temporary-project.ts';
import { inProgram } from './in-program.ts';
import { simulatedUnexported } from '../api/unexported-classes.ts';

/**
 * Runs an action in a program that has started from an empty file. The action gets a function that returns the program's
 * object with which a path in the table of Node's API starts.
 */
export function inStartedProgram<R>(action: (rootOf: (name: string) => unknown) => R): Promise<R> {
  const code = loadProgramCode(join(temporaryProject({ 'package.json': {}, 'app.js': '' }), 'app.js'));
  return inProgram((running) => {
    code.start();
    const others: Record<string, unknown> = { globalThis: running.global, unexported: simulatedUnexported() };
    return action((name) => others[name] ?? running.requireBuiltin(name));
  });
}
