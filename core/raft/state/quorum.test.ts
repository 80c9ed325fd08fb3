import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import type { Configuration, Suffrage } from '../types/configuration.ts';
import { makeProgress, NO_INFLIGHT } from './constructors.ts';
import {
  laterQuorumSentAt,
  quorumHoldsMore,
  quorumMatch,
  quorumRound,
  quorumSentAt,
  quorumSize,
  reachedByMajority,
} from './quorum.ts';
import type { Progress } from '../types/state.ts';

const suffrage = fc.constantFrom<Suffrage>('voter', 'voter', 'voter', 'staging', 'learner');

/**
 * Generates members with the values that they have acknowledged. The first member is the leader, which may or
 * may not be a voter.
 */
const cluster = fc
  .array(fc.tuple(suffrage, fc.integer({ min: -1, max: 12 })), { minLength: 1, maxLength: 11 })
  .filter((members) => members.some(([kind]) => kind === 'voter'));

function setUp(members: readonly (readonly [Suffrage, number])[]): {
  configuration: Configuration;
  peers: readonly (Progress | undefined)[];
  voters: readonly number[];
} {
  return {
    configuration: {
      index: 1,
      members: members.map(([kind], id) => ({ id, incarnation: 1, suffrage: kind })),
      removed: [],
    },
    peers: members.map(([, value], id) =>
      id === 0
        ? undefined
        : makeProgress({
            incarnation: 1,
            mode: 'replicate',
            match: Math.max(0, value),
            next: 99,
            inflight: NO_INFLIGHT,
            ackedRound: value,
            ackedSentAt: value,
            sentAt: 0,
            since: 0,
            membershipChange: null,
          }),
    ),
    voters: members.flatMap(([kind, value]) => (kind === 'voter' ? [value] : [])),
  };
}

/** The reference implementation: the largest value that more than half of the values reach. */
function naive(values: readonly number[]): number {
  return Math.max(
    ...values.filter((value) => 2 * values.filter((other) => other >= value).length > values.length),
  );
}

describe('quorum arithmetic', () => {
  it('finds the largest value that a majority has reached, for any number of voters', async () => {
    await fc.assert(
      fc.property(fc.array(fc.integer(), { minLength: 1, maxLength: 101 }), (values) => {
        expect(reachedByMajority(values.slice())).toBe(naive(values));
      }),
      { seed: 1 },
    );
  });

  it('counts only voters for the match index, round and send time, including the leader if it is a voter', async () => {
    await fc.assert(
      fc.property(cluster, (members) => {
        const { configuration, peers, voters } = setUp(members);
        const own = members[0]?.[1] ?? 0;
        expect(quorumRound(configuration, peers, 0, own)).toBe(naive(voters));
        expect(quorumSentAt(configuration, peers, 0, own)).toBe(naive(voters));
        expect(quorumMatch(configuration, peers, 0, Math.max(0, own))).toBe(Math.max(0, naive(voters)));
      }),
      { seed: 1 },
    );
  });

  it('gives the same results with its fast paths, which only count, as with sorting all values', async () => {
    await fc.assert(
      fc.property(cluster, fc.integer({ min: -1, max: 12 }), (members, than) => {
        const { configuration, peers } = setUp(members);
        const own = Math.max(0, members[0]?.[1] ?? 0);
        expect(quorumHoldsMore(configuration, peers, 0, own, than)).toBe(
          quorumMatch(configuration, peers, 0, own) > than,
        );
        expect(laterQuorumSentAt(configuration, peers, 0, 99, than)).toBe(
          Math.max(than, quorumSentAt(configuration, peers, 0, 99)),
        );
      }),
      { seed: 1 },
    );
  });

  it('makes any two quorums overlap, even for configurations that differ by one voter', () => {
    for (let voters = 1; voters <= 9; voters += 1) {
      const size = quorumSize(
        setUp(Array.from({ length: voters }, () => ['voter', 0] as const)).configuration,
      );
      const next = quorumSize(
        setUp(Array.from({ length: voters + 1 }, () => ['voter', 0] as const)).configuration,
      );
      expect(2 * size).toBeGreaterThan(voters);
      expect(size + next).toBeGreaterThan(voters + 1);
      expect(2 * (size - 1)).toBeLessThanOrEqual(voters);
    }
  });
});
