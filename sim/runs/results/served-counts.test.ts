import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { addServed } from './served-counts.ts';

const NONE = { asked: 0, served: 0 };

it('counts each cause with its first seed, however the runs are split into shards', async () => {
  const reasons = fc.array(fc.constantFrom('BUSY', 'NOT_LEADER', 'NO_RESPONSE'), { minLength: 1 });
  await fc.assert(
    fc.property(reasons, fc.nat(10), (bySeed, split) => {
      const runs = bySeed.map((reason, firstSeed) => ({
        asked: 1,
        served: 0,
        failures: [{ reason, times: 1, firstSeed }],
      }));
      const [first, second] = [runs.slice(0, split), runs.slice(split)];
      const merged = addServed(first.reduce(addServed, NONE), second.reduce(addServed, NONE));
      const expected = [...new Set(bySeed)].sort().map((reason) => ({
        reason,
        times: bySeed.filter((each) => each === reason).length,
        firstSeed: bySeed.indexOf(reason),
      }));
      expect(merged.failures).toEqual(expected.sort((a, b) => b.times - a.times));
    }),
    { seed: 1 },
  );
});
