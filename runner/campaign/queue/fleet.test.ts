import { expect, it } from 'vitest';
import { simulatedFleet } from './testing/simulated-fleet.ts';

it('counts each seed once, whenever workers of a fleet are lost', async () => {
  for (let seed = 1; seed <= 5; seed += 1) {
    const lost = { workers: 9, from: 0, to: 30_000 };
    expect((await simulatedFleet({ workers: 10, seeds: 2_000, lost, seed })).isComplete).toBe(true);
  }
});
