import { describe, expect, it } from 'vitest';
import { append, grant, take, exchange, voteRequest } from '../testing/messages.ts';
import { TestCluster } from '../testing/test-cluster.ts';
import { incarnationOf } from '../testing/test-disk.ts';
import { ms } from '../testing/test-options.ts';
import { ELECTION, HEARTBEAT } from '../types/timers.ts';

describe('pre-vote (dissertation, 9.6)', () => {
  it('a pre-candidate requests pre-votes for the next term, and changes no persistent state', () => {
    const c = new TestCluster();
    const durable = c.state(0).durable;
    c.fire(0, ELECTION);
    expect(c.state(0).durable).toBe(durable);
    expect(take(c, 'vote', 0, 1)).toMatchObject([{ preVote: true, term: 2 }]);
  });

  it('granting a pre-vote changes no state, so a voter may grant several', () => {
    const c = new TestCluster();
    c.now = 1000 * ms;
    const state = c.state(0);
    expect(exchange(c, 1, 0, voteRequest(0, 2, { preVote: true }))).toMatchObject({
      granted: true,
      term: 2,
      preVote: true,
    });
    expect(exchange(c, 2, 0, voteRequest(0, 2, { preVote: true }))).toMatchObject({
      granted: true,
      term: 2,
      preVote: true,
    });
    expect(c.state(0)).toBe(state);
    expect(c.effects).toEqual(['send']);
  });

  it("a pre-vote whose term is not higher is rejected with the voter's term", () => {
    const c = new TestCluster({ terms: [5, 5, 5] });
    c.now = 1000 * ms;
    expect(exchange(c, 1, 0, voteRequest(0, 5, { preVote: true }))).toMatchObject({
      granted: false,
      term: 5,
    });
  });

  it('a majority of pre-votes starts a real election, in which they do not count as votes', () => {
    const c = new TestCluster({ nodes: 5 });
    c.fire(0, ELECTION);
    for (const id of [1, 2]) exchange(c, id, 0, grant(id, 0, 2, { preVote: true }));
    expect(c.state(0).role).toEqual({ kind: 'candidate', transfer: false, granted: [0] });
    const state = c.state(0);
    for (const id of [3, 4]) exchange(c, id, 0, grant(id, 0, 2, { preVote: true }));
    expect(c.state(0)).toBe(state);
  });

  it('a real vote does not count as a pre-vote', () => {
    const c = new TestCluster();
    c.fire(0, ELECTION);
    const state = c.state(0);
    exchange(c, 1, 0, grant(1, 0, 2));
    expect(c.state(0)).toBe(state);
  });

  it('a member that was cut off does not raise its term, and deposes no leader when it is back', () => {
    const c = new TestCluster();
    c.elect(0);
    c.isolate(2);
    c.elapse(20_000 * ms);
    expect(c.state(2).durable.term).toBe(2);
    c.heal();
    c.elapse(5000 * ms);
    expect(c.leaders()).toEqual([0]);
    expect(c.state(0).durable.term).toBe(2);
  });

  it('a member that cannot hear the leader does not depose it while the others can hear it', () => {
    const c = new TestCluster();
    c.elect(0);
    c.partition([0], [2]);
    c.elapse(20_000 * ms);
    expect(c.leaders()).toEqual([0]);
    for (const id of [0, 1, 2]) expect(c.state(id).durable.term).toBe(2);
  });

  it('a pre-candidate adopts the higher term of a rejection', () => {
    const c = new TestCluster();
    c.fire(0, ELECTION);
    exchange(c, 1, 0, grant(1, 0, 7, { preVote: true, granted: false }));
    expect(c.state(0)).toMatchObject({ role: { kind: 'follower' }, durable: { term: 7, vote: -1 } });
  });
});

describe('the vote guard: a voter with recent leader contact ignores candidates (dissertation, 4.2.3)', () => {
  it('within a heartbeat timeout of the last contact, vote requests are ignored, whatever their term', () => {
    const c = new TestCluster();
    c.elect(0);
    const heardAt = c.state(1).heardAt;
    c.now = heardAt + 1000 * ms - 1;
    const state = c.state(1);
    const request = voteRequest(1, 9, { lastIndex: 9, lastTerm: 9 });
    expect(exchange(c, 2, 1, request)).toBeUndefined();
    expect(exchange(c, 2, 1, { ...request, preVote: true })).toBeUndefined();
    expect(c.state(1)).toBe(state);
    c.now += 1;
    expect(exchange(c, 2, 1, request)).toMatchObject({ granted: true });
  });

  it('a restarted voter waits one heartbeat timeout before it votes or campaigns', () => {
    const c = new TestCluster();
    c.elect(0);
    c.now += 500 * ms;
    c.restart(1);
    const request = voteRequest(1, 9, { lastIndex: 9, lastTerm: 9 });
    c.now += 1000 * ms - 1;
    expect(exchange(c, 2, 1, request)).toBeUndefined();
    c.step(1, { kind: 'timer', timer: ELECTION });
    expect(c.state(1).role.kind).toBe('follower');
    c.now += 1;
    expect(exchange(c, 2, 1, request)).toMatchObject({ granted: true });
  });

  it('a leader ignores vote requests while it has quorum contact, and handles them otherwise', () => {
    const c = new TestCluster();
    c.elect(0);
    c.fire(0, HEARTBEAT);
    c.deliverAll();
    c.now += 999 * ms;
    const request = voteRequest(0, 9, { lastIndex: 9, lastTerm: 9 });
    expect(exchange(c, 2, 0, request)).toBeUndefined();
    expect(c.leaders()).toEqual([0]);
    c.now += 1 * ms;
    expect(exchange(c, 2, 0, request)).toMatchObject({ granted: true });
    expect(c.leaders()).toEqual([]);
  });

  it('an append of a higher term is accepted at once: its leader was elected', () => {
    const c = new TestCluster();
    c.elect(0);
    exchange(c, 2, 1, append(1, 9, [1, 1]));
    expect(c.state(1)).toMatchObject({ leader: 2, durable: { term: 9 } });
  });

  it('requests and responses for an earlier incarnation are ignored', () => {
    const c = new TestCluster();
    c.now = 1000 * ms;
    expect(exchange(c, 1, 0, { ...voteRequest(0, 9), to: incarnationOf(0, 2) })).toBeUndefined();
  });
});

describe('the vote guard `known-leader`: a member ignores candidates until it forgets its leader, as in hashicorp/raft', () => {
  /** Returns a cluster whose leader, node 0, has been silent for longer than a heartbeat timeout. */
  function withSilentLeader(): TestCluster {
    const c = new TestCluster({ options: { voteGuard: 'known-leader' } });
    c.elect(0);
    c.now += 1500 * ms;
    return c;
  }
  const request = voteRequest(1, 9, { lastIndex: 9, lastTerm: 9 });

  it('a follower grants no vote and no pre-vote before its own election timer fires', () => {
    const c = withSilentLeader();
    const state = c.state(1);
    expect(exchange(c, 2, 1, request)).toBeUndefined();
    expect(exchange(c, 2, 1, { ...request, preVote: true })).toBeUndefined();
    expect(c.state(1)).toBe(state);
    c.step(1, { kind: 'timer', timer: ELECTION });
    expect(exchange(c, 2, 1, request)).toMatchObject({ kind: 'vote-response', granted: true });
  });

  it('a leader grants none before it steps down', () => {
    const c = withSilentLeader();
    expect(exchange(c, 2, 0, voteRequest(0, 9, { lastIndex: 9, lastTerm: 9 }))).toBeUndefined();
    expect(c.leaders()).toEqual([0]);
  });

  it('a follower votes for its own leader, if that campaigns again', () => {
    expect(exchange(withSilentLeader(), 0, 1, request)).toMatchObject({ granted: true });
  });

  it('a follower votes for the target of a leadership transfer', () => {
    const c = withSilentLeader();
    const term = c.state(1).durable.term + 1;
    expect(exchange(c, 2, 1, { ...request, term, transfer: true })).toMatchObject({ granted: true });
  });
});
