import { expect, it } from 'vitest';
import { initialDurable } from '../../../core/raft/index.ts';
import { replicatedMachine } from '../../../core/controller/index.ts';
import type { ClusterEntry, Member } from '../cluster.ts';
import { configure, follower, noop, voters, withEntries } from '../testing/builders.ts';
import { FakeWorld } from '../testing/fake-world.ts';
import { hasRunningMajority } from './majority.ts';

/**
 * There are three voters, and node 0 is a learner. The last voter is down; the arguments are the entries that
 * the others have appended since.
 */
function hasMajority(...entries: readonly (readonly ClusterEntry[])[]): boolean {
  const members = voters(4).map((member): Member => {
    return member.id === 0 ? { ...member, suffrage: 'learner' } : member;
  });
  const world = new FakeWorld(4);
  entries.forEach((own, id) => {
    const image = withEntries(initialDurable(members, id + 1, replicatedMachine), ...own);
    Object.assign(world.node(id), { up: true, durable: image, state: follower(id, image) });
  });
  return hasRunningMajority(world, () => true);
}

it('counts a learner with a pending promotion only if its log is not ahead of every possible leader', () => {
  const promotion = configure(2, voters(4));
  // The learner does not know of its promotion, and votes for the member that does.
  expect(hasMajority([noop(2)], [], [promotion])).toBe(true);
  // The learner has an entry of a later term, so it refuses its vote, but it cannot lead.
  expect(hasMajority([noop(3)], [], [promotion])).toBe(false);
});
