import { describe, expect, it } from 'vitest';
import { reproduce } from './testing/reproduce.ts';
import { twoClusters } from './testing/two-clusters.ts';

describe('OpenZiti #2221: a join fails, and a removal "succeeds" and does nothing', () => {
  it.each([1, 2, 3])(
    'an acknowledged change is visible, and a refused one has changed nothing (seed %i)',
    (seed) => {
      const run = reproduce(
        twoClusters(
          '{ at: 20s, join: { node: ctrl4, via: ctrl1 } }',
          '{ at: 30s, remove: ctrl4 }',
          '{ at: 40s, remove: ctrl3 }',
        ),
        seed,
      );
      const before = run.until(19).stateOf('ctrl1')?.raft.configuration.index;
      expect(run.until(29).joinsOf('ctrl4')).toEqual(['ALREADY_INITIALIZED']);
      expect(run.stateOf('ctrl1')?.raft.configuration.index).toBe(before);
      run.until(60);
      const outcomes = run.notes.flatMap(({ note }) => (note.kind === 'operator-wish' ? [note] : []));
      expect(outcomes.map(({ outcome }) => outcome.kind)).not.toContain('refused');
      expect(run.configurationOf('ctrl1')).toEqual(['ctrl1', 'ctrl2']);
      // The cluster that got no request has not changed.
      expect(run.configurationOf('ctrl4')).toEqual(['ctrl4']);
      run.end('join-rejects-initialised', 'join-refusals-explained');
    },
  );

  it.each([1, 2, 3])(
    'within one cluster, removing a refused node changes nothing, and removing a member is permanent (seed %i)',
    (seed) => {
      const run = reproduce(
        {
          nodes: 3,
          spares: 1,
          faults: [
            // The node that is to join is down: its join ends as unreachable.
            '{ at: 10s, join: { node: ctrl4, via: ctrl1 } }',
            '{ at: 40s, remove: ctrl4 }',
            '{ at: 50s, remove: ctrl3 }',
          ],
        },
        seed,
      );
      expect(run.until(39).joinsOf('ctrl4')).toEqual(['UNREACHABLE']);
      expect(run.until(80).configurationOf('ctrl1')).toEqual(['ctrl1', 'ctrl2']);
      run.end('wish-is-committed', 'wish-answered');
    },
  );
});
