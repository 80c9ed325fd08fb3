import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { configurationOf, hasQuorum } from './configuration.ts';
import { Membership } from './membership.ts';

const NODES = [0, 1, 2, 3, 4];
const OLD = [0, 1, 2];

const reading = (role: string, voters: number[], { term = 1n, index = 0n } = {}) => ({
  role,
  term,
  vote: null,
  log: [],
  applied: [{ index, fields: {} }],
  configuration: configurationOf(voters, [], []),
});

/** Returns three voters, whose leader 0 has just changed the voters. */
function changingTo(voters: number[]) {
  const membership = new Membership(NODES);
  for (const node of OLD) membership.update(node, reading(node === 0 ? 'leader' : 'follower', OLD));
  membership.update(0, reading('leader', voters));
  return membership;
}

it('a quorum of a joint configuration overlaps each quorum of its two parts', async () => {
  const nodes = fc.subarray(NODES, { minLength: 1 });
  await fc.assert(
    fc.property(nodes, nodes, nodes, (voters, oldVoters, group) => {
      const rest = NODES.filter((node) => !group.includes(node));
      const canBeOutvoted = [voters, oldVoters].some((part) =>
        hasQuorum(configurationOf(part, [], []), rest),
      );
      return !(canBeOutvoted && hasQuorum(configurationOf(voters, oldVoters, []), group));
    }),
    { seed: 1, numRuns: 300 },
  );
});

it('a quorum of only the old voters is uncertain during a change', () => {
  const membership = changingTo([0, 1]);

  expect(membership.isQuorum([1, 2])).toBe(false);
  expect(membership.mayBeQuorum([1, 2])).toBe(true);
  expect(membership.isQuorum([0, 1])).toBe(true);
});

it('a change is in force once a quorum shares it, although the removed member never hears of it', () => {
  const membership = changingTo([0, 1]);
  membership.update(1, reading('follower', [0, 1]));

  expect(membership.mayBeMember(2)).toBe(false);
});

it('a follower that replays an old configuration does not bring it back', () => {
  const membership = changingTo([0, 1]);
  membership.update(1, reading('follower', [0, 1]));
  membership.update(1, reading('follower', OLD));

  expect(membership.mayBeMember(2)).toBe(false);
});

it("a deposed leader's change stays possible until its successor has committed", () => {
  const membership = changingTo([0, 1]);
  membership.update(2, reading('follower', OLD, { term: 2n }));
  membership.update(1, reading('leader', OLD, { term: 2n }));
  const afterElection = membership.isQuorum([0, 2]);
  membership.update(1, reading('leader', OLD, { term: 2n, index: 1n }));

  expect({ afterElection, afterCommit: membership.isQuorum([0, 2]) }).toEqual({
    afterElection: false,
    afterCommit: true,
  });
});
