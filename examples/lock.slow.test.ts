import { run } from 'lockstep';
import type { DefinedSystem, RunResult } from 'lockstep';
import { expect, it } from 'vitest';
import { lockSystem } from './lock.ts';

function runs(system: DefinedSystem): RunResult[] {
  return Array.from({ length: 100 }, (_, seed) => run(system.build(system.generate(seed))));
}

it('is held by one client at a time, whatever happens', () => {
  const results = runs(lockSystem({ saves: true }));
  expect(results.flatMap(({ violation }) => violation ?? [])).toEqual([]);
  expect(results.some(({ counts }) => counts.restarts > 0)).toBe(true);
});

it('is held by two after a restart, if the keeper does not save which client has it', () => {
  const found = runs(lockSystem({ saves: false })).filter(({ violation }) => violation !== null);
  expect(found.length).toBeGreaterThan(3);
  expect(found[0]?.violation?.property).toBe('at-most-one-client-holds-the-lock');
});
