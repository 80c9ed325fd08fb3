import { runSystem } from 'lockstep';
import type { DefinedSystem, Violation } from 'lockstep';
import { expect, it } from 'vitest';
import { lockService } from './system.ts';

async function violations(system: DefinedSystem, from: number, to: number): Promise<Violation[]> {
  const found: Violation[] = [];
  for (let seed = from; seed <= to; seed += 1) {
    const { violation } = await runSystem(system, seed);
    if (violation !== null) found.push(violation);
  }
  return found;
}

it('grants the lock to one client at a time under faults', async () => {
  expect(await violations(lockService({ rechecks: true }), 1, 60)).toEqual([]);
});

it('grants the lock twice if the lease expires during the ledger write', async () => {
  const found = await violations(lockService({ rechecks: false }), 1, 60);
  expect(found.map(({ property }) => property)).toContain('at-most-one-client-has-the-lock');
});
