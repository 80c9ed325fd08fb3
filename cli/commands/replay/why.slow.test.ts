import { cpSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { createBackend } from '../../../runner/create-backend.ts';
import { Sandbox } from '../../testing/sandbox.ts';

const EXAMPLE = fileURLToPath(new URL('../../../examples/lock.ts', import.meta.url));

let sandbox: Sandbox;

beforeEach(() => {
  sandbox = new Sandbox();
  sandbox.tickMs = 0;
  cpSync(EXAMPLE, join(sandbox.directory, 'lock.ts'));
});
afterEach(() => {
  sandbox.remove();
});

const run = (...argv: string[]): Promise<number> => sandbox.run(createBackend(sandbox.host()), ...argv);

/** Returns the trace of a run in which a crash makes the keeper forget who has the lock. */
async function failure() {
  const seed = await sandbox.failingSeed(createBackend(sandbox.host()), '--system', './lock.ts');
  await run('--system', './lock.ts', '--seed', seed, '--no-shrink');
  return `reports/out/lock-${seed}/trace.jsonl`;
}

it('names the fault that decided a failure, and shows it on a page', async () => {
  const trace = await failure();
  expect(await run('why', trace, '--report', '--json')).toBe(0);
  const { events, rise, curve, page } = JSON.parse(sandbox.stdout) as {
    events: { first: { n: number; words: string }; last: { n: number } };
    rise: { after: number; runs: number; failed: number }[];
    curve: unknown[];
    page: string;
  };
  const [before, after] = rise;
  expect(events.first.n).toBe(events.last.n);
  expect(events.first.words).toContain('crash keeper');
  expect(before?.after).toBe(events.first.n - 1);
  expect(after?.after).toEqual(events.first.n);
  expect((after?.failed ?? 0) / (after?.runs ?? 1)).toBeGreaterThan(
    (before?.failed ?? 1) / (before?.runs ?? 1) + 0.3,
  );
  expect(curve.length).toBeGreaterThan(5);
  expect(readFileSync(join(sandbox.directory, page), 'utf8')).toContain('data-run');
});

it('gives a range of events if time runs out', async () => {
  const trace = await failure();
  sandbox.tickMs = 100;
  expect(await run('why', trace, '--for', '5s')).toBe(0);
  expect(sandbox.stdout).toMatch(
    /^DECIDED {2}events [\d,]+ to [\d,]+ of .*lock, seed \d+\n {2}event .*\n {2}before {5}violated in /,
  );
  expect(sandbox.stdout).toContain(`why ${trace} --report\n`);
});

it('rejects a passing run, and a run that no longer reproduces', async () => {
  const trace = await failure();
  const module = join(sandbox.directory, 'lock.ts');
  writeFileSync(module, readFileSync(module, 'utf8').replace('saves: false', 'saves: true'));
  expect(await run('why', trace)).toBe(3);
  expect(sandbox.stderr).toContain('the code has changed');
  expect(await run('--system', './lock.ts', '--seed', '1', '--trace')).toBe(0);
  expect(await run('why', 'reports/out/lock-1/trace.jsonl')).toBe(2);
  expect(sandbox.stderr).toContain('this run violates nothing');
});
