import { describe, expect, it } from 'vitest';
import { simulatedFleet } from './testing/simulated-fleet.ts';

describe('a fleet of workers, on a virtual clock', () => {
  it('stays busy with a million seeds, although 20 of its 1,000 workers are lost', async () => {
    const lost = { workers: 20, from: 5_000, to: 50_000 };
    const outcome = await simulatedFleet({ workers: 1_000, seeds: 1_000_000, lost, seed: 1 });
    expect(outcome.isComplete).toBe(true);
    expect(outcome.busyShare).toBeGreaterThan(0.9);
    expect(outcome.parts).toBeLessThan(25_000);
  }, 120_000);

  it('counts each seed once, whenever workers are lost', async () => {
    for (let seed = 1; seed <= 5; seed += 1) {
      const lost = { workers: 9, from: 0, to: 30_000 };
      expect((await simulatedFleet({ workers: 10, seeds: 2_000, lost, seed })).isComplete).toBe(true);
    }
  });
});
