import { describe, expect, it } from 'vitest';
import { MINUTE, SECOND } from '../../../sim/index.ts';
import { generateRun } from './generate-run.ts';
import { openScenario } from './testing/open-scenario.ts';

const episodes = openScenario('episodes');

const withThreshold = (warnAfter: number) => ({
  ...episodes,
  cluster: {
    ...episodes.cluster,
    config: { raft: { warnWhenLeaderlessFor: [warnAfter, warnAfter] as const } },
  },
});

describe('the scenario with all episodes', () => {
  it('injects no other fault until the isolated leader has had time to log its leaderless warning', () => {
    for (let seed = 1; seed <= 50; seed += 1) {
      const { options, plan, voters } = generateRun(episodes, seed);
      const [isolation, next] = plan.faults.slice(3);
      expect(plan.faults.slice(0, 4).map(({ fault }) => fault)).toMatchObject([
        // The spare starts without its API, is stopped, and starts again.
        ...['start', 'crash', 'start'].map((kind) => ({ kind, node: `ctrl${voters + 1}` })),
        { kind: 'isolate', node: '@leader' },
      ]);
      expect((next?.at ?? 0) - (isolation?.at ?? 0)).toBeGreaterThan(
        options.leaderLeaseTimeout + 10 * SECOND,
      );
    }
  });

  it('starts its joins after one election round, but would wait for a second one before isolating the leader', () => {
    const firstFault = (episode: 'joinBlank' | 'isolateLeader', seed: number) => {
      const { options, plan } = generateRun(
        { ...episodes, chaos: { ...episodes.chaos, episodes: [episode] } },
        seed,
      );
      return { at: plan.faults[0]?.at, twoRounds: 2 * (options.heartbeatTimeout + options.electionTimeout) };
    };
    for (let seed = 1; seed <= 20; seed += 1) {
      const [join, isolation] = [firstFault('joinBlank', seed), firstFault('isolateLeader', seed)];
      expect(join.at).toBeLessThan(join.twoRounds);
      expect(isolation.at).toBe(isolation.twoRounds);
    }
  });

  it('varies its sizes, times and targets with the seed', () => {
    const runs = Array.from({ length: 30 }, (_, seed) => generateRun(episodes, seed));
    expect(new Set(runs.map(({ voters }) => voters))).toEqual(new Set([3, 4, 5]));
    expect(new Set(runs.map(({ plan }) => plan.faults[3]?.at)).size).toBe(runs.length);
  });

  it('lasts longer for a higher warning threshold, up to a limit, unless a duration is given', () => {
    expect(generateRun(withThreshold(3 * MINUTE), 1).span.chaos).toBeGreaterThan(6 * MINUTE);
    expect(generateRun(withThreshold(60 * MINUTE), 1).span.chaos).toBe(15 * MINUTE);
    expect(generateRun(withThreshold(3 * MINUTE), 1, { duration: MINUTE }).span.chaos).toBe(MINUTE);
  });
});
