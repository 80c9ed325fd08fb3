import { describe, expect, it } from 'vitest';
import { reproduce } from './testing/reproduce.ts';

describe('OpenZiti #2854: an online status that is stale after a change of leader', () => {
  it.each([1, 2, 3, 4, 5])(
    'all others learn in time when the leader and a peer die together (seed %i)',
    (seed) => {
      const run = reproduce(
        {
          faults: ["{ at: 20s, crash: '@leader', for: 30s }", "{ at: 20s, crash: '@follower', for: 30s }"],
        },
        seed,
      ).until(21);
      const dead = run.down;
      expect(dead).toHaveLength(2);
      run.until(40);
      expect(run.leader).not.toBe('');
      for (const name of dead) {
        expect(run.listed(name).online).not.toContain(true);
        // The dead leader wrote the record last, so the new one must correct it.
        expect(run.listed(name).records).not.toContain(true);
      }
      run.end('converges-in-3s', 'record-converges');
    },
  );
});
