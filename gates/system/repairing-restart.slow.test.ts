import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { Sandbox } from '../../cli/testing/sandbox.ts';
import { SECOND, defineSystem } from '../../exports/index.ts';
import { programWith } from '../../extensions/programs/testing/observed-run.ts';
import { createBackend } from '../../runner/create-backend.ts';
import { runGate } from './system-gate.ts';

/** A logger that rejects all calls for some time after a failed write. */
const logger = (milliseconds: number) => `import { appendFileSync } from 'node:fs';
  let brokenUntil = 0;
  export function log() {
    if (Date.now() < brokenUntil) throw new Error('the log is broken');
    brokenUntil = Date.now() + ${milliseconds};
    appendFileSync('log', 'x'.repeat(5000));
    return (brokenUntil = 0);
  }`;

const PARTS = { requests: { app: [{ call: 'log' }] }, faults: [], duration: 10 * SECOND };
const PLAN = {
  faults: [
    { at: 2 * SECOND, fault: { kind: 'diskFull', node: 'app', for: 3 * SECOND } },
    { at: 9 * SECOND, fault: { kind: 'crash', node: 'app', for: SECOND / 2 } },
  ],
} as const;

function sandboxWithStuckLogger(milliseconds = Infinity) {
  const sandbox = new Sandbox();
  onTestFinished(() => sandbox.remove());
  const files = {
    'app.mjs': logger(milliseconds),
    'system.ts': `import { defineSystem, program } from 'lockstep';
      export default defineSystem({ nodes: { app: program('./app.mjs') }, ...${JSON.stringify(PARTS)}, generate: () => (${JSON.stringify(PLAN)}) });`,
  };
  for (const [name, text] of Object.entries(files)) writeFileSync(join(sandbox.directory, name), text);
  return { sandbox, run: (...words: string[]) => sandbox.run(createBackend(sandbox.host()), ...words) };
}

it('a campaign finds, shrinks and replays a bug that a later restart has repaired', async () => {
  const { sandbox, run } = sandboxWithStuckLogger();
  const campaign = await run('--system', './system.ts', '--seeds', '1..1', '--jobs', '1');
  const shrunk = readFileSync(join(sandbox.directory, 'reports/out/system-1/scenario.yaml'), 'utf8');
  const replay = await run('replay', 'reports/out/system-1/trace.jsonl');

  expect({ campaign, replay }).toEqual({ campaign: 1, replay: 1 });
  expect(shrunk.match(/(?:diskFull|crash):/g)).toEqual(['diskFull:']);
});

it('a campaign warns of a slow recovery that a later restart has cut short', async () => {
  const { sandbox, run } = sandboxWithStuckLogger(600_000);
  const code = await run('--system', './system.ts', '--seeds', '1..1', '--jobs', '1');

  expect(code).toBe(0);
  expect(sandbox.stdout).toMatch(/answers-in-the-end held only 1\d min/);
});

it.each([
  [
    'fails for a program that only the restart has repaired',
    Infinity,
    expect.stringContaining('no longer succeeds'),
  ],
  ['passes for one that would have recovered by itself', 20_000, null],
  ['passes for one that would have recovered slowly', 600_000, null],
])('a gate %s', async (_, milliseconds, expected) => {
  const system = defineSystem({
    nodes: { app: programWith(logger(milliseconds)) },
    ...PARTS,
    generate: () => PLAN,
  });
  const overrides = { replay: null, seed: null, runs: null, shard: null };
  const options = { runs: 1, seed: 1, shrinkFor: '1ms' };

  expect(await runGate(system, options, overrides, { file: 'log.test.ts', test: 'log' })).toEqual(expected);
});
