import { describe, expect, it } from 'vitest';
import { reproduce } from './testing/reproduce.ts';

describe("from OpenZiti's code: a flapping leader keeps resetting the leaderless timer, so there is never a warning", () => {
  it.each([1, 2, 3])(
    'a controller still logs the leaderless warning although a majority comes and goes every few seconds (seed %i)',
    (seed) => {
      const run = reproduce(
        {
          nodes: 3,
          raft: '{ electionTimeout: 5s, heartbeatTimeout: 1s, warnWhenLeaderlessFor: 12s, criticalWhenLeaderlessFor: 60s }',
          network: '{ latency: 1ms..20ms }',
          duration: '150s',
          faults: [
            '{ at: 10s, flap: { node: ctrl1, up: 4s, down: 6s, for: 120s } }',
            '{ at: 10s, flap: { node: ctrl2, up: 4s, down: 6s, for: 120s } }',
          ],
        },
        seed,
      );
      run.end('warns-when-leaderless', 'flapping-does-not-silence', 'never-warns-early', 'warns-once');
      expect(run.notes.some(({ note }) => note.kind === 'leaderless' && note.level === 'warning')).toBe(true);
    },
  );
});
