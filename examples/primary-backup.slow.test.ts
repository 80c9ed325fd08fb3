import { run } from 'lockstep';
import type { DefinedSystem, RunResult } from 'lockstep';
import { expect, it } from 'vitest';
import { primaryBackup } from './primary-backup.ts';

function runs(system: DefinedSystem): RunResult[] {
  return Array.from({ length: 100 }, (_, seed) => run(system.build(system.generate(seed))));
}

it('keeps every acknowledged write under faults', () => {
  const results = runs(primaryBackup({ savesFirst: true }));
  expect(results.flatMap(({ violation }) => violation ?? [])).toEqual([]);
  expect(results.some(({ counts }) => counts.restarts > 0)).toBe(true);
});

it('loses a write if a backup confirms it before it is saved', () => {
  const found = runs(primaryBackup({ savesFirst: false })).filter(({ violation }) => violation !== null);
  expect(found.length).toBeGreaterThan(3);
  expect(found[0]?.violation?.property).toBe('an-answered-write-is-on-every-node');
});
