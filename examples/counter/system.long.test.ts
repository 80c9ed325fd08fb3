import { runSystem } from 'lockstep';
import type { DefinedSystem, Violation } from 'lockstep';
import { expect, it } from 'vitest';
import { counter } from './system.ts';

async function violations(system: DefinedSystem, from: number, to: number): Promise<Violation[]> {
  const found: Violation[] = [];
  for (let seed = from; seed <= to; seed += 1) {
    const { violation } = await runSystem(system, seed);
    if (violation !== null) found.push(violation);
  }
  return found;
}

it('loses no increment if it serialises requests', async () => {
  expect(await violations(counter({ inTurn: true }), 1, 20)).toEqual([]);
});

it('loses increments if two requests overlap', async () => {
  const found = await violations(counter({ inTurn: false }), 1, 20);
  expect(found.map(({ property }) => property)).toContain('every-confirmed-increment-is-counted');
});
