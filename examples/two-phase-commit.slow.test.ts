import { run } from 'lockstep';
import type { DefinedSystem, RunResult } from 'lockstep';
import { expect, it } from 'vitest';
import { twoPhaseCommit } from './two-phase-commit.ts';

function runs(system: DefinedSystem): RunResult[] {
  return Array.from({ length: 40 }, (_, seed) => run(system.build(system.generate(seed))));
}

it('reaches one outcome for each transaction under faults', () => {
  const results = runs(twoPhaseCommit({ impatient: false }));
  expect(results.flatMap(({ violation }) => violation ?? [])).toEqual([]);
  expect(results.some(({ counts }) => counts.restarts > 0)).toBe(true);
});

it('reaches two outcomes if a participant that has voted yes aborts by itself', () => {
  const found = runs(twoPhaseCommit({ impatient: true })).filter(({ violation }) => violation !== null);
  expect(found.length).toBeGreaterThan(3);
  expect(found[0]?.violation?.property).toBe('all-nodes-agree-on-the-outcome-of-a-transaction');
});
