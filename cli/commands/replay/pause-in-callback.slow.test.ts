import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { createBackend } from '../../../runner/create-backend.ts';
import { Sandbox } from '../../testing/sandbox.ts';

const ticker = (ifLate: string): string => `const waiting = [];
function schedule() {
  const due = (Math.floor(Date.now() / 1000) + 1) * 1000;
  const delay = due - Date.now();
  if (delay < 0) ${ifLate};
  setTimeout(() => {
    schedule();
    for (const wake of waiting.splice(0)) wake(true);
  }, delay);
}
schedule();
export const nextTick = () => new Promise((wake) => waiting.push(wake));`;

const SYSTEM = `import { SECOND, defineSystem, program } from 'lockstep';
export default defineSystem({
  nodes: { app: program('./app.mjs') },
  requests: { app: [{ call: 'nextTick' }] },
  duration: 20 * SECOND,
});`;

const FOLDER = 'reports/out/ticker-3';

it('finds a scheduler that a pause stops, shrinks and replays the run, names the line, and passes the fix', async () => {
  const sandbox = new Sandbox();
  onTestFinished(() => sandbox.remove());
  sandbox.tickMs = 0;
  const run = (...argv: string[]) => sandbox.run(createBackend(sandbox.host()), ...argv);
  const write = (file: string, text: string) => writeFileSync(join(sandbox.directory, file), text);
  write('ticker.ts', SYSTEM);
  write('app.mjs', ticker('return'));
  const pause = /pause app for .* between two clock reads, at\s+app\.mjs:4:/;

  expect(await run('--system', './ticker.ts', '--seed', '3')).toBe(1);
  expect(sandbox.stdout).toMatch(/Shrunk to 1 fault/);
  expect(sandbox.stdout).toMatch(pause);
  expect(readFileSync(join(sandbox.directory, FOLDER, 'scenario.yaml'), 'utf8')).toContain(
    'betweenClockReads: 1',
  );

  await run('replay', `${FOLDER}/shrunk/trace.jsonl`);
  expect(sandbox.stdout).toMatch(/^Reproduced/);

  await run('show', `${FOLDER}/shrunk/trace.jsonl`, '--story');
  expect(sandbox.stdout).toMatch(pause);

  write('app.mjs', ticker('return schedule()'));
  expect(await run('--scenario', `${FOLDER}/scenario.yaml`)).toBe(0);
  expect(sandbox.stdout).toContain('1 pause');
});
