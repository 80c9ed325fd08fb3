import { describe, expect, it } from 'vitest';
import { runHeartbeatRound, electedCluster, change } from '../testing/membership.ts';
import { grant, take, exchange, voteRequest } from '../testing/messages.ts';
import { TestCluster } from '../testing/test-cluster.ts';
import { incarnationOf } from '../testing/test-disk.ts';
import { ms } from '../testing/test-options.ts';
import { ELECTION } from '../types/timers.ts';

describe('a notice of removal', () => {
  it('reaches a former leader whose own uncommitted configuration has a higher index', () => {
    const c = new TestCluster({ nodes: 5 });
    c.elect(0);
    runHeartbeatRound(c);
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

  it("is also sent by followers, because the leader may be a learner in the removed member's configuration", () => {
    const c = electedCluster();
    c.isolate(2);
    change(c, { kind: 'remove', id: 2 });
    runHeartbeatRound(c);
    c.heal();
    const asks = voteRequest(1, 3, {
      preVote: true,
      incarnation: incarnationOf(2),
      lastIndex: 2,
      lastTerm: 2,
    });
    expect(exchange(c, 2, 1, asks)).toMatchObject({ kind: 'vote-response', granted: false, removedAt: 3 });
  });

  it('is sent only to removed members, not to members that the sender does not know yet', () => {
    const c = electedCluster();
    const asks = (incarnation: number) =>
      voteRequest(0, 3, { preVote: true, incarnation, lastIndex: 9, lastTerm: 2 });
    expect(exchange(c, 3, 0, asks(incarnationOf(3)))).toBeUndefined();
    change(c, { kind: 'remove', id: 2 });
    expect(exchange(c, 2, 0, asks(incarnationOf(2)))).toMatchObject({ removedAt: 3 });
    expect(exchange(c, 2, 0, asks(incarnationOf(2, 2)))).toBeUndefined();
  });

  it('applies to one incarnation, so a node that restarted with an empty disk ignores it', () => {
    const c = new TestCluster();
    c.fire(0, ELECTION);
    const state = c.state(0);
    const notice = grant(1, 0, 1, { preVote: true, granted: false, removedAt: 9 });
    exchange(c, 1, 0, { ...notice, to: incarnationOf(0, 2) });
    expect(c.state(0)).toBe(state);
    exchange(c, 1, 0, notice);
    expect(c.state(0).durable.removed).toBe(true);
  });
});

describe('a snapshot that lists the receiver as removed', () => {
  it('retires the member even if a crash made it forget that its addition was committed', () => {
    const c = electedCluster();
    const added = { kind: 'add', id: 3, incarnation: incarnationOf(3), as: 'learner' } as const;
    expect(change(c, added)).toMatchObject({ kind: 'changed' });
    runHeartbeatRound(c);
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
    exchange(c, 0, 3, {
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
