import { execFileSync } from 'node:child_process';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { ON_LINUX } from '../../../../dev/vitest/host.ts';
import { always, defineSystem } from '../../../../sim/index.ts';
import { program } from '../../runtime/program.ts';
import { runProgram } from '../../testing/run-program.ts';

const PROBE = join(import.meta.dirname, '../../testing/use-region.mjs');

/** Returns what the probe observes on a simulated machine with these environment variables. */
async function runSimulated(env: Record<string, string>): Promise<unknown> {
  const node = program(PROBE, { env, state: ({ found }: { found: object }) => found });
  const properties = [always('there are nodes', ({ nodes }) => nodes.length > 0)];
  const { view } = await runProgram(defineSystem({ nodes: { node }, properties }), 1);
  return view.state(0);
}

/** Returns what the probe observes in real Node with the same variables. */
function real(env: Record<string, string>): unknown {
  return JSON.parse(String(execFileSync(process.execPath, [PROBE, '--print'], { env }))) as unknown;
}

it
  .runIf(ON_LINUX)
  .each([
    [{ TZ: 'UTC', LANG: 'C' }],
    [{ TZ: 'Europe/Berlin', LANG: 'de_DE.UTF-8' }],
    [{ TZ: 'America/St_Johns', LANG: 'C.UTF-8', LC_ALL: 'tr_TR' }],
    [{ TZ: ':Australia/Lord_Howe', LANG: 'en_GB', LC_MESSAGES: 'sv_SE.UTF-8' }],
  ])('gives the same language and time zone as real Node with %j', async (env) => {
  expect(await runSimulated(env)).toEqual(real(env));
});
