import { expect, it } from 'vitest';
import { SECOND } from '../../../../sim/index.ts';
import { patched } from '../../../testing/patch.ts';
import type { Patch } from '../../../testing/patch.ts';
import { asLeader, context, follower, preparedDisk } from '../../testing/builders.ts';
import { FakeWorld } from '../../testing/fake-world.ts';
import { ContactTimes } from './contact-times.ts';
import { EvictionQuota, MembershipTimes } from './departure.ts';
import { EvictionDeadline } from './eviction-deadline.ts';
import { LeaseTimes } from './lease-times.ts';

const LEADER = asLeader(follower(0, preparedDisk(0)), [0, 1, 1], { quorumSentAt: 100 * SECOND });
const SILENT = { id: 2, incarnation: 3, suffrage: 'voter' } as const;

/** A leader that hears from ctrl2 in each second, and has to evict a member after 10 s of silence. */
class Cluster {
  readonly world = new FakeWorld(3);
  readonly contacts = new ContactTimes(this.world);
  readonly leases = new LeaseTimes(this.world);
  readonly members = new MembershipTimes();
  readonly quota = new EvictionQuota(10 * SECOND);
  readonly deadline: EvictionDeadline;

  constructor(minimumVoters = 2) {
    this.deadline = new EvictionDeadline(context, this.world, {
      after: 10 * SECOND,
      minimumVoters,
    });
    Object.assign(this.world.node(0), { up: true, state: LEADER });
    for (const node of [1, 2]) this.contacts.onIncarnation(node, node + 1);
  }

  /** Returns the second in which ctrl3 is overdue and the seconds of its silence, if something happens in second 14. */
  overdue(happens: (cluster: Cluster) => unknown): number[] {
    for (let second = 0; second < 60; second += 1) {
      this.world.now = second * SECOND;
      this.leases.update(0, LEADER);
      this.contacts.onDeliver(1, 0, this.world.now);
      if (second === 14) happens(this);
      this.deadline.connectivity.onConditions();
      const late = this.deadline.find(this.contacts, this.leases, this.members, this.quota);
      if (late === null) continue;
      expect(late.member).toEqual(SILENT);
      return [second, late.silentFor / SECOND];
    }
    return [];
  }
}

const step =
  (before: Patch, after: Patch) =>
  ({ deadline }: Cluster) =>
    deadline.onStep(0, patched(LEADER, before), patched(LEADER, after));
const afterWipe =
  (...sentIn: number[]) =>
  ({ contacts }: Cluster) => {
    contacts.onStart(2, true);
    for (const second of sentIn) contacts.onDeliver(2, 0, second * SECOND);
  };

// The leader has 5 s to act, and clock drift adds a little to the 10 s.
it.each<[string, number[], (cluster: Cluster) => unknown]>([
  ['an ordinary step', [16, 16], step({}, {})],
  ['a new configuration', [19, 19], step({}, { 'configuration.index': 1 })],
  ['the end of a transfer', [19, 19], step({ 'role.transfer': {} }, {})],
  ['a full queue', [19, 19], step({}, { 'role.proposals.length': 4 })],
  [
    'a full queue of its own size',
    [19, 19],
    step({}, { 'role.proposals.length': 2, 'fixed.options.maxPending': 2 }),
  ],
  ['a queue with room', [16, 16], step({}, { 'role.proposals.length': 4, 'fixed.options.maxPending': 5 })],
  ['the commit of a configuration', [19, 19], step({ commit: 0 }, {})],
  ['a message from a new disk', [16, 16], afterWipe(14)],
  ['messages from the old disk and a new one', [30, 16], afterWipe(13, 14)],
  ['its join', [30, 16], ({ members }) => members.recordMember(SILENT, 14 * SECOND)],
  ['a gap in the lease', [31, 16], ({ leases }) => leases.onStop(0)],
  ['a new term', [31, 16], ({ leases }) => leases.update(0, patched(LEADER, { 'durable.term': 0 }))],
  [
    'another eviction',
    [35, 35],
    ({ quota }) => quota.record({ leader: 0, member: SILENT, voters: 4, at: 14 * SECOND, local: 0 }),
  ],
  ['a pause of the leader', [], ({ world }) => (world.node(0).paused = true)],
])('finds a silent member overdue after %s: %j', (_, expected, happens) => {
  expect(new Cluster().overdue(happens)).toEqual(expected);
});

it('expects no eviction below the minimum number of voters', () => {
  expect(new Cluster(3).overdue(step({}, {}))).toEqual([]);
});
