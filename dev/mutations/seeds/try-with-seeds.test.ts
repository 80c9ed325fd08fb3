import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { runInNewContext } from 'node:vm';
import { expect, it, onTestFinished } from 'vitest';
import { formatSeedSummary } from './format-seed-results.ts';
import { probe, takeProbes } from './probe.ts';
import { runBaseline, tryWithSeeds } from './try-with-seeds.ts';

/** The code under test. A run fails if its result is negative, and its hash is the result. */
const LINES = ['function f(seed) {', 'if (seed > 9)', 'return seed + 1;', 'return Math.abs(seed * 2);', '}'];

/** Returns the outcome of a mutation with the seeds 1 to 3, and the seeds that were run with it. */
async function outcomeOf(line: number, original: string, replacement: string) {
  const folder = mkdtempSync(join(tmpdir(), 'seeds-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const file = join(folder, 'f.ts');
  writeFileSync(file, LINES.join('\n'));
  const text = LINES[line - 1];
  const start = text.indexOf(original);
  const numbered = {
    number: 1,
    mutation: { file, line, text, start, end: start + original.length, replacement },
  };
  let seedsRun: number[] = [];
  const simulation = {
    run(sources: ReadonlyMap<string, string>, seeds: number[]) {
      const f = runInNewContext(`(${sources.get(file).replace(/^import .*?;/, '')})`, { __probe: probe }) as (
        seed: number,
      ) => number;
      seedsRun = seeds;
      const runs = seeds.map((seed) => {
        const result = f(seed);
        return { seed, hash: String(result), violated: result < 0 ? 'positive' : null, ...takeProbes() };
      });
      const failed = runs.findIndex(({ violated }) => violated !== null);
      return Promise.resolve({ runs: failed < 0 ? runs : runs.slice(0, failed + 1), error: null });
    },
  };
  const baseline = await runBaseline(simulation, [numbered], [1, 2, 3]);
  seedsRun = [];
  const outcome = await tryWithSeeds(simulation, numbered, baseline);
  return { outcome, seedsRun };
}

it('runs no seed for a mutation that is not reached', async () => {
  expect(await outcomeOf(3, 'seed + 1', 'seed - 1')).toEqual({
    outcome: { kind: 'not reached' },
    seedsRun: [],
  });
});

it('runs no seed for a mutation that never has another value', async () => {
  expect(await outcomeOf(2, 'seed > 9', 'seed >= 9')).toEqual({
    outcome: { kind: 'changed nothing' },
    seedsRun: [],
  });
});

it('says that a mutation has changed nothing if its other value leaves every hash', async () => {
  expect(await outcomeOf(4, 'seed * 2', 'seed * -2')).toEqual({
    outcome: { kind: 'changed nothing' },
    seedsRun: [1, 2, 3],
  });
});

it('counts the runs that differ and pass, and skips a seed in which the value is the same', async () => {
  expect(await outcomeOf(4, 'seed * 2', 'seed + 2')).toEqual({
    outcome: { kind: 'unnoticed', runs: 2 },
    seedsRun: [1, 3],
  });
});

it('names the first seed that violates a property', async () => {
  const { outcome } = await outcomeOf(4, 'Math.abs(seed * 2)', '1 - seed');
  expect(outcome).toEqual({ kind: 'found', seed: 2, by: 'positive' });
});

it('lists the survivors by their kind, and counts each as missed', () => {
  const mutation = { file: 'core/f.ts', line: 2, text: 'a > b', start: 0, end: 5, replacement: 'true' };
  const outcomes = [
    { kind: 'unnoticed', runs: 2 },
    { kind: 'found', seed: 1, by: 'p' },
    { kind: 'not reached' },
  ];
  const summary = formatSeedSummary(
    outcomes.map((outcome, index) => ({ number: index + 1, mutation, outcome })),
  );
  expect(summary.split('\n')).toEqual([
    '#3 core/f.ts:2: not reached',
    '    a > b  →  true',
    '#1 core/f.ts:2: unnoticed; runs that differ: 2',
    '    a > b  →  true',
    '',
    '1 of 3 found (33 %); 1 not reached, 0 changed nothing, 1 unnoticed',
  ]);
});
