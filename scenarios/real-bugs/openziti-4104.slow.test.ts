import { describe, expect, it } from 'vitest';
import { reproduce } from './testing/reproduce.ts';

describe('OpenZiti #4104: a controller bootstraps a cluster while connected to another (split brain)', () => {
  it.each([1, 2, 3, 4, 5])(
    'cluster init is refused by members, by joining nodes, and after restarts (seed %i)',
    (seed) => {
      const run = reproduce(
        {
          nodes: 3,
          spares: 1,
          faults: [
            '{ at: 10s, init: ctrl2 }',
            '{ at: 20s, start: ctrl4 }',
            '{ at: 20700ms, init: ctrl4 }',
            // The node restarts during its join and again after it, and receives an init request each time.
            '{ at: 20800ms, crash: ctrl4, for: 500ms }',
            '{ at: 22s, init: ctrl4 }',
            '{ at: 40s, crash: ctrl4, for: 500ms }',
            '{ at: 40600ms, init: ctrl4 }',
          ],
        },
        seed,
      ).until(80);
      const clusters = run.up.map((name) => run.stateOf(name)?.cluster);
      expect(new Set(clusters).size).toBe(1);
      expect(run.configurationOf('ctrl1')).toEqual(['ctrl1', 'ctrl2', 'ctrl3', 'ctrl4']);
      run.end('one-cluster-id', 'join-settles', 'state-digest');
    },
  );
});
