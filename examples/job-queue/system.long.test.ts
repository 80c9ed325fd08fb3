import { runSystem } from 'lockstep';
import type { DefinedSystem, Violation } from 'lockstep';
import { expect, it } from 'vitest';
import { jobQueue } from './system.ts';

async function violations(system: DefinedSystem, from: number, to: number): Promise<Violation[]> {
  const found: Violation[] = [];
  for (let seed = from; seed <= to; seed += 1) {
    const { violation } = await runSystem(system, seed);
    if (violation !== null) found.push(violation);
  }
  return found;
}

it('loses no acknowledged job if it syncs before acknowledging', async () => {
  expect(await violations(jobQueue({ syncsFirst: true }), 1, 30)).toEqual([]);
});

it('loses jobs in a crash if it acknowledges before syncing', async () => {
  const found = await violations(jobQueue({ syncsFirst: false }), 1, 30);
  expect(found.map(({ property }) => property)).toContain('every-acknowledged-job-is-in-the-queue');
});
