import { describe, expect, it } from 'vitest';
import { beat, electedCluster, change } from '../testing/membership.ts';
import { grant, take, tell, voteRequest } from '../testing/messages.ts';
import { TestCluster } from '../testing/test-cluster.ts';
import { incarnationOf } from '../testing/test-disk.ts';
import { ms } from '../testing/test-options.ts';
import { ELECTION } from '../types/timers.ts';

describe('a notice of removal', () => {
  it('reaches a former leader whose own uncommitted configuration has a higher index', () => {
    const c = new TestCluster({ nodes: 5 });
    c.elect(0);
    beat(c);
    c.isolate(0);
    for (let i = 0; i < 10; i += 1) c.request(0, { kind: 'open-session', tag: 0 });
    c.request(0, { kind: 'change', tag: 0, change: { kind: 'demote', id: 1 } });
    c.deliverAll();
    c.elapse(5000 * ms, [0, 1]);
    expect(c.leaders()).toEqual([1]);
    expect(change(c, { kind: 'remove', id: 0 }, 1)).toMatchObject({ kind: 'changed' });
    c.elapse(3000 * ms, [1]);
    expect(c.state(0).configuration.index).toBeGreaterThan(c.state(1).configuration.index);
    c.heal();
    c.fire(0, ELECTION);
    c.deliverAll();
    expect(c.state(0).durable.removed).toBe(true);
  });

  it('comes from followers, too: the leader may be a learner in the configuration of the removed member', () => {
    const c = electedCluster();
    c.isolate(2);
    change(c, { kind: 'remove', id: 2 });
    beat(c);
    c.heal();
    const asks = voteRequest(1, 3, {
      preVote: true,
      incarnation: incarnationOf(2),
      lastIndex: 2,
      lastTerm: 2,
    });
    expect(tell(c, 2, 1, asks)).toMatchObject({ kind: 'vote-response', granted: false, removedAt: 3 });
  });

  it('is sent only to members that were removed, not to those that the sender has not heard of yet', () => {
    const c = electedCluster();
    const asks = (incarnation: number) =>
      voteRequest(0, 3, { preVote: true, incarnation, lastIndex: 9, lastTerm: 2 });
    expect(tell(c, 3, 0, asks(incarnationOf(3)))).toBeUndefined();
    change(c, { kind: 'remove', id: 2 });
    expect(tell(c, 2, 0, asks(incarnationOf(2)))).toMatchObject({ removedAt: 3 });
    expect(tell(c, 2, 0, asks(incarnationOf(2, 2)))).toBeUndefined();
  });

  it('is for one incarnation: the node that came back blank ignores it', () => {
    const c = new TestCluster();
    c.fire(0, ELECTION);
    const state = c.state(0);
    const notice = grant(1, 0, 1, { preVote: true, granted: false, removedAt: 9 });
    tell(c, 1, 0, { ...notice, to: incarnationOf(0, 2) });
    expect(c.state(0)).toBe(state);
    tell(c, 1, 0, notice);
    expect(c.state(0).durable.removed).toBe(true);
  });
});

describe('a snapshot that tells a member of its removal', () => {
  it('does so although the member has forgotten in a crash that its joining was committed', () => {
    const c = electedCluster();
    const added = { kind: 'add', id: 3, incarnation: incarnationOf(3), as: 'learner' } as const;
    expect(change(c, added)).toMatchObject({ kind: 'changed' });
    beat(c);
    c.restart(3);
    expect(c.state(3).configuration.index).toBe(3);
    expect(c.state(3).commit).toBeLessThan(3);
    c.isolate(3);
    change(c, { kind: 'remove', id: 3 });
    const { configuration, durable, commit, replica } = c.state(0);
    const snapshot = {
      index: commit,
      term: durable.term,
      configuration,
      machine: replica.machine,
      sessions: replica.sessions,
    };
    take(c, 'append', 0, 3);
    c.heal();
    tell(c, 0, 3, {
      kind: 'snapshot',
      term: durable.term,
      to: incarnationOf(3),
      round: 1,
      sentAt: c.now,
      snapshot,
    });
    expect(c.state(3).durable.removed).toBe(true);
  });
});
