import { runSystem } from 'lockstep';
import { expect, it } from 'vitest';
import { RIGHT_ORDER, renaming } from './system.ts';

const SEEDS = 60;

it('renames the column through crashes, partitions and rollbacks', { timeout: 900_000 }, async () => {
  const system = renaming(RIGHT_ORDER);
  let [completed, rolledBack] = [0, 0];
  for (let seed = 1; seed <= SEEDS; seed += 1) {
    const { violation, properties, counts } = await runSystem(system, seed);
    expect(violation, `seed ${seed}`).toBeNull();
    completed += properties.find(({ id }) => id === 'deployment-completes')?.exercised ?? 0;
    rolledBack += Number('downgrade' in counts.faults);
  }
  expect(completed).toBeGreaterThan(SEEDS / 2);
  expect(rolledBack).toBeGreaterThan(0);
});
