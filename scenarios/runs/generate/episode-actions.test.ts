import { describe, expect, it } from 'vitest';
import { MILLISECOND, SECOND, streams } from '../../../sim/index.ts';
import type { Episode } from '../../input/file/scenario-keywords.ts';
import { generateEpisodes } from './episodes.ts';
import type { Timing } from './raft-timing.ts';

const timing: Timing = {
  latency: [50 * MILLISECOND, 200 * MILLISECOND],
  clientLatency: undefined,
  electionTimeout: 3 * SECOND,
  heartbeatTimeout: SECOND,
  leaderLeaseTimeout: 500 * MILLISECOND,
  heartbeatInterval: 100 * MILLISECOND,
  voteGuard: 'timeout',
};

/** The end of the second election round, for which an episode that needs a leader waits. */
const START = 8 * SECOND;
const SEEDS = 400;
const VOTER: unknown = expect.stringMatching(/^ctrl[123]$/);

/** Generates one episode for three voters with each seed, and returns those that have any action. */
function occurrencesOf(name: Episode, spares = 2) {
  const context = { size: { voters: 3, spares, clients: 2 }, timing, warnAfter: 10 * SECOND, start: 0 };
  return Array.from({ length: SEEDS }, (_, seed) => {
    const episodes = generateEpisodes([name], context, streams(seed));
    return {
      actions: episodes.actions(60 * SECOND),
      writes: episodes.writes,
      length: episodes.quietUntil - START,
    };
  }).filter(({ actions }) => actions.length > 0);
}

describe('the episode divergeLogs', () => {
  it('isolates the leader as the clients write, and each possible successor once it sends appends', () => {
    const occurrences = occurrencesOf('divergeLogs');
    expect(occurrences).toHaveLength(SEEDS);
    const when = { on: 'send', message: 'append' };
    for (const { actions, writes, length } of occurrences) {
      expect(writes).toEqual([START]);
      expect(length).toBeGreaterThanOrEqual(2 * timing.heartbeatTimeout);
      expect(actions).toMatchObject([
        { at: START, fault: { kind: 'isolate', node: '@leader', for: length } },
        ...['ctrl1', 'ctrl2', 'ctrl3', 'ctrl4'].map((node) => ({
          at: START,
          fault: { kind: 'isolate', node, when, for: length },
        })),
      ]);
    }
  });
});

describe('the episode failTransfer', () => {
  it("pauses a transfer's target for longer than an election timeout, in a quarter of the runs", () => {
    const occurrences = occurrencesOf('failTransfer');
    expect(occurrences.length / SEEDS).toBeCloseTo(0.25, 1);
    for (const { actions, length } of occurrences) {
      const [to] = actions.flatMap((action) =>
        'fault' in action && action.fault.kind === 'pause' ? [action.fault.node] : [],
      );
      expect(length).toBeGreaterThan(timing.electionTimeout);
      expect(actions).toEqual([
        { at: START, operator: { kind: 'transfer', to } },
        { at: START + timing.latency[0], fault: { kind: 'pause', node: VOTER, for: length } },
      ]);
    }
  });
});

describe('the episode missReplacement', () => {
  it('replaces a spare while a voter is away, and isolates the leader as it returns, in a quarter of the runs', () => {
    const occurrences = occurrencesOf('missReplacement');
    expect(occurrences.length / SEEDS).toBeCloseTo(0.25, 1);
    for (const { actions, length } of occurrences) {
      expect(actions.toSorted((a, b) => a.at - b.at)).toMatchObject([
        { at: START, fault: { kind: 'isolate', node: VOTER, for: length } },
        { at: START, operator: { kind: 'remove', node: 'ctrl4' } },
        { fault: { kind: 'diskWipe', node: '@removed' } },
        { operator: { kind: 'join', node: 'ctrl4' } },
        { at: START + length, fault: { kind: 'isolate', node: '@leader' } },
      ]);
    }
  });

  it('does not occur without a spare', () => {
    expect(occurrencesOf('missReplacement', 0)).toEqual([]);
  });
});
