import { expect, it } from 'vitest';
import { simulatedFleet } from './testing/simulated-fleet.ts';

it('keeps a fleet busy with a million seeds, although 20 of its 1,000 workers are lost', async () => {
  const lost = { workers: 20, from: 5_000, to: 50_000 };
  const outcome = await simulatedFleet({ workers: 1_000, seeds: 1_000_000, lost, seed: 1 });
  expect(outcome.isComplete).toBe(true);
  expect(outcome.busyShare).toBeGreaterThan(0.9);
  expect(outcome.parts).toBeLessThan(25_000);
});
