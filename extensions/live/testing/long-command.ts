import { join } from 'node:path';
import { LongProcess } from './long-process.ts';
import { inRepository } from './repository.ts';

/** Returns the executable and arguments that run Lockstep's command line with `argv`. */
export function commandLine(...argv: readonly string[]): readonly [string, ...string[]] {
  return commandLineOf(inRepository('.'), argv);
}

/** Like {@link commandLine}, for the Lockstep of any checkout. */
export function commandLineOf(checkout: string, argv: readonly string[]): readonly [string, ...string[]] {
  return [process.execPath, join(checkout, 'cli/launch.mjs'), 'sim', ...argv];
}

/** A long-running Lockstep command in its own process. */
export class LongCommand extends LongProcess {
  constructor(...argv: readonly string[]) {
    super(...commandLine(...argv));
  }
}
