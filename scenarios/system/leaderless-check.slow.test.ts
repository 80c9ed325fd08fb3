import { describe, expect, it } from 'vitest';
import { MINUTE, SECOND, run } from '../../sim/index.ts';
import type { Micros } from '../../sim/index.ts';
import { generateRun } from '../runs/generate/generate-run.ts';
import type { Scenario } from '../input/file/scenario.ts';
import { prepare } from './prepare.ts';

/**
 * Five controllers whose leaders are repeatedly isolated for a few seconds. None is ever leaderless for 10 s.
 */
const SCENARIO: Scenario = {
  name: 'short-gaps',
  summary: 'leaders come and go, and none is missed for long',
  system: 'controllers',
  cluster: {
    nodes: [5, 5],
    config: { raft: { heartbeatTimeout: [SECOND, SECOND], electionTimeout: [SECOND, SECOND] } },
  },
  network: { latency: [1_000, 20_000] },
  chaos: {
    every: [10 * SECOND, 20 * SECOND],
    lasts: [3 * SECOND, 5 * SECOND],
    kinds: { isolate: 1 },
    atLeader: 1,
  },
};

function hashWith(warnAfter: Micros, seed: number): { readonly hash: string; readonly gaps: number } {
  const generated = generateRun(SCENARIO, seed, { duration: 2 * MINUTE });
  if (generated.controller === undefined) throw new Error('the members are no controllers');
  const leaderless = { ...generated.controller.leaderless, warnAfter, criticalAfter: 5 * warnAfter };
  const { hash, properties } = run(
    prepare({ ...generated, controller: { ...generated.controller, leaderless } }, ['leader-fell']),
  );
  return { hash, gaps: properties.find(({ id }) => id === 'leader-fell')?.exercised ?? 0 };
}

describe('the leaderless check (S4.4)', () => {
  it('does not affect the run: while no controller warns, the events are the same for any threshold', () => {
    for (const seed of [1, 2, 3]) {
      const sharp = hashWith(10 * SECOND, seed);
      expect(sharp.gaps).toBeGreaterThan(0);
      expect(hashWith(60 * MINUTE, seed).hash).toBe(sharp.hash);
    }
  });
});
