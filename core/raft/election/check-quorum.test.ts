import { describe, expect, it } from 'vitest';
import { guardUntil, holdsLease, leaseUntil } from '../state/observers.ts';
import { runHeartbeatRound, change, electedCluster } from '../testing/membership.ts';
import { acknowledgement, append, exchange } from '../testing/messages.ts';
import { TestCluster } from '../testing/test-cluster.ts';
import { voter } from '../testing/test-disk.ts';
import { ms, testOptions } from '../testing/test-options.ts';
import { leaseDuration } from '../clients/lease.ts';
import { ELECTION, HEARTBEAT } from '../types/timers.ts';

const LEASE = leaseDuration(testOptions());

/** Node 0 has just been elected leader of five. The test decides which messages in flight are delivered. */
function elected(): TestCluster {
  const c = new TestCluster({ nodes: 5 });
  c.elect(0);
  c.drop();
  return c;
}

describe('the lease (dissertation, 6.4.1)', () => {
  it('starts when the requests that a quorum acknowledged were sent, not when the responses arrive', () => {
    const c = elected();
    const sentAt = c.now + 100 * ms;
    c.fire(0, HEARTBEAT);
    c.drop();
    c.now += 300 * ms;
    exchange(c, 1, 0, acknowledgement(1, 2, 2, { round: 2, sentAt }));
    const before = leaseUntil(c.state(0));
    exchange(c, 2, 0, acknowledgement(2, 2, 2, { round: 2, sentAt }));
    expect(before).toBe(sentAt - 100 * ms + LEASE);
    expect(leaseUntil(c.state(0))).toBe(sentAt + LEASE);
  });

  it('does not exist before the leader receives the first response', () => {
    const c = new TestCluster();
    c.fire(0, ELECTION);
    c.deliverAll(({ message }) => message.kind !== 'append');
    expect(c.leaders()).toEqual([0]);
    expect(leaseUntil(c.state(0))).toBe(-1);
    expect(holdsLease(c.state(0), c.now)).toBe(false);
  });

  it('is already invalid at exactly its end time', () => {
    const c = elected();
    const end = leaseUntil(c.state(0));
    expect(holdsLease(c.state(0), end - 1)).toBe(true);
    expect(holdsLease(c.state(0), end)).toBe(false);
  });

  it('is not shortened by a late response to an old request', () => {
    const c = elected();
    const end = leaseUntil(c.state(0));
    exchange(c, 1, 0, acknowledgement(1, 2, 2, { round: 0, sentAt: 5 }));
    exchange(c, 2, 0, acknowledgement(2, 2, 2, { round: 0, sentAt: 5 }));
    expect(leaseUntil(c.state(0))).toBe(end);
  });

  it('is shortened by a new voter whose last response is older than those of the other voters', () => {
    const c = new TestCluster({ nodes: 2, members: [voter(0), { ...voter(1), suffrage: 'learner' }] });
    c.elect(0);
    c.elapse(300 * ms);
    const heardAt = c.leader(0).progress[1]?.ackedSentAt ?? 0;
    c.isolate(1);
    c.elapse(300 * ms, [0]);
    expect(leaseUntil(c.state(0))).toBe(heardAt + 300 * ms + LEASE);
    c.request(0, { kind: 'change', tag: 0, change: { kind: 'promote', id: 1 } });
    expect(leaseUntil(c.state(0))).toBe(heardAt + LEASE);
  });

  it('is always held by the leader of a single-voter cluster', () => {
    const c = new TestCluster({ nodes: 1 });
    c.elect(0);
    c.elapse(10_000 * ms);
    expect(holdsLease(c.state(0), c.now)).toBe(true);
  });

  it('is never held by a follower', () => {
    expect(leaseUntil(elected().state(1))).toBe(-1);
  });
});

describe('check-quorum (dissertation, 6.2)', () => {
  it('a leader without contact to a quorum steps down within its term and keeps its vote', () => {
    const c = elected();
    c.isolate(0);
    c.elapse(1200 * ms, [0]);
    expect(c.state(0)).toMatchObject({
      role: { kind: 'follower' },
      leader: -1,
      durable: { term: 2, vote: 0 },
    });
    expect(c.notes.at(-2)?.note).toMatchObject({ kind: 'leadership-lost', reason: 'check-quorum' });
  });

  it('a new leader gets a full lease timeout to make its first quorum contact', () => {
    const c = new TestCluster();
    c.fire(0, ELECTION);
    c.deliverAll(({ message }) => message.kind !== 'append');
    c.isolate(0);
    c.elapse(999 * ms, [0]);
    expect(c.leaders()).toEqual([0]);
    c.elapse(200 * ms, [0]);
    expect(c.leaders()).toEqual([]);
  });

  it('a leader in contact with a quorum stays leader, however many other members are down', () => {
    const c = elected();
    c.partition([0, 1, 2], [3, 4]);
    c.elapse(20_000 * ms, [0, 1, 2]);
    expect(c.leaders()).toEqual([0]);
  });

  it('a leader that can send but not receive steps down', () => {
    const c = elected();
    c.elapse(500 * ms, []);
    for (let i = 0; i < 12 && c.leaders().length > 0; i += 1) {
      c.fire(0, HEARTBEAT);
      c.deliverAll(({ from }) => from === 0);
      c.drop(({ to }) => to === 0);
    }
    expect(c.leaders()).toEqual([]);
  });
});

describe('the vote guard (the period in which a member grants no votes)', () => {
  it("starts at the last message from the leader, or at the member's start", () => {
    const c = new TestCluster();
    expect(guardUntil(c.state(0))).toBe(1000 * ms);
    c.now = 700 * ms;
    exchange(c, 1, 0, append(0, 2, [1, 1]));
    expect(guardUntil(c.state(0))).toBe(1700 * ms);
  });

  it('starts on a leader at its last quorum contact, and no earlier than its election', () => {
    const c = elected();
    const role = c.leader(0);
    expect(guardUntil(c.state(0))).toBe(role.quorumSentAt + 1000 * ms);
    const fresh = new TestCluster();
    fresh.fire(0, ELECTION);
    fresh.deliverAll(({ message }) => message.kind !== 'append');
    expect(guardUntil(fresh.state(0))).toBe(fresh.now + 1000 * ms);
  });

  it("lasts longer than any leader's lease that relies on this member not voting", () => {
    const c = elected();
    for (let i = 0; i < 20; i += 1) {
      c.elapse(100 * ms);
      const guarded = [0, 1, 2, 3, 4].filter((id) => guardUntil(c.state(id)) > leaseUntil(c.state(0)));
      expect(guarded.length).toBeGreaterThanOrEqual(3);
    }
  });
});

describe('a membership change that takes away a vote', () => {
  it.each(['remove', 'demote'] as const)(
    'is refused unless a quorum of the remaining voters responds (%s)',
    (kind) => {
      const c = electedCluster();
      c.crash(2);
      c.wipe(2);
      c.start(2);
      const { now } = c;
      while (c.now <= now + c.state(0).fixed.options.leaderLeaseTimeout) {
        c.now += 50 * ms;
        runHeartbeatRound(c);
      }
      expect(change(c, { kind, id: 1 })).toMatchObject({ kind: 'refused', reason: 'NOT_CAUGHT_UP' });
      expect(change(c, { kind, id: 0 })).toMatchObject({ kind: 'refused', reason: 'NOT_CAUGHT_UP' });
      expect(change(c, { kind, id: 2 })).toMatchObject({ kind: 'changed' });
      expect(change(c, { kind, id: 1 })).toMatchObject({ kind: 'changed' });
    },
  );
});
