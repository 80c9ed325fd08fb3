import { describe, expect, it } from 'vitest';
import { reproduce } from './testing/reproduce.ts';

describe("from OpenZiti's code: an offline record that fails for lack of a quorum is never retried", () => {
  it.each([1, 2, 3, 4, 5])(
    'the leader writes the offline record once the quorum is back (seed %i)',
    (seed) => {
      const run = reproduce(
        {
          nodes: 3,
          faults: ["{ at: 20s, crash: '@follower', for: 60s }", "{ at: 20s, crash: '@follower', for: 12s }"],
        },
        seed,
      ).until(31);
      const dead = run.down;
      expect(dead).toHaveLength(2);
      // Without a quorum the records cannot change.
      for (const name of dead) expect(run.listed(name).records).toEqual([true]);
      run.until(60);
      const [away = ''] = run.down;
      expect(run.listed(away).records).toEqual([false, false]);
      expect(run.listed(away).online).toEqual([false, false]);
      run.end('record-converges', 'converges-in-3s');
    },
  );
});
