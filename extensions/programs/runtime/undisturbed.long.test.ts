import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { setTimeout as sleep } from 'node:timers/promises';
import { expect, it, onTestFinished } from 'vitest';
import { temporaryProject } from '../../../platform/testing/temporary-project.ts';

/** Runs a campaign. With `isOverloaded`, its process is stopped and continued again and again. */
async function campaign(system: string, options: readonly string[], isOverloaded = false) {
  const out = temporaryProject({});
  const all = ['sim', '--system', system, '--no-shrink', '--json', '--out', out, ...options];
  const command = spawn(process.execPath, ['cli/launch.mjs', ...all], {
    stdio: ['ignore', 'pipe', 'ignore'],
  });
  onTestFinished(() => void command.kill('SIGKILL'));
  const [output, closed] = [text(command.stdout), once(command, 'close')];
  if (isOverloaded)
    while (command.kill('SIGSTOP')) {
      await sleep(120);
      command.kill('SIGCONT');
      await sleep(30);
    }
  await closed;
  const { verdict, hash } = JSON.parse(await output) as { verdict: string; hash: string };
  expect(hash).toMatch(/^[\da-f]{16}$/);
  return { verdict, hash };
}

it.each(['1', '2'])(
  'a long step with much garbage computes what it computes in Node, with %s threads',
  { timeout: 300_000 },
  async (jobs) => {
    const folder = temporaryProject({
      'system.mjs': `import { defineSystem, program } from 'lockstep';
        export default defineSystem({ nodes: { app: program('./app.mjs') }, faults: [] });`,
      'app.mjs': `for (let round = 0; round < 2e6; round++) {
          const replaced = ('<a> <b> <c> ' + round).replace(/<(.)>/g, (_, letter) => letter);
          if (replaced !== 'a b c ' + round || RegExp.$1 !== 'c') throw new Error(replaced);
        }`,
    });
    const { verdict } = await campaign(join(folder, 'system.mjs'), ['--seeds', '1..2', '--jobs', jobs]);
    expect(verdict).toBe('passed');
  },
);

it.each(['lock-service', 'checkout', 'letters', 'shop'])(
  'the example %s has the same hash on an overloaded machine',
  { timeout: 600_000 },
  async (example) => {
    const [system, options] = [`examples/${example}/system.ts`, ['--seeds', '1..2', '--jobs', '1']];
    expect(await campaign(system, options, true)).toEqual(await campaign(system, options));
  },
);
