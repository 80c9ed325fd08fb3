import { describe, expect, it } from 'vitest';
import { append, grant, take, exchange, voteRequest } from '../testing/messages.ts';
import { TestCluster } from '../testing/test-cluster.ts';
import { incarnationOf, voter } from '../testing/test-disk.ts';
import { ms } from '../testing/test-options.ts';
import { ELECTION, HEARTBEAT } from '../types/timers.ts';

/** Returns a cluster of five in which node 0 is a candidate in term 2, with only its own vote. */
function candidate(): TestCluster {
  const c = new TestCluster({ nodes: 5 });
  c.fire(0, ELECTION);
  for (const id of [1, 2]) exchange(c, id, 0, grant(id, 0, 2, { preVote: true }));
  c.drop();
  expect(c.state(0).role.kind).toBe('candidate');
  return c;
}

describe('leader election (paper, 5.2)', () => {
  it('a member starts as a follower, whatever its role was before the restart', () => {
    const c = new TestCluster();
    c.elect(0);
    c.restart(0);
    expect(c.state(0).role.kind).toBe('follower');
    expect(c.state(0).leader).toBe(-1);
  });

  it("a follower's election timer is set to between one and two heartbeat timeouts", () => {
    const c = new TestCluster();
    expect(c.rangeOf(0, ELECTION)).toEqual([1000 * ms, 2000 * ms]);
  });

  it('a follower with recent leader contact restarts its election timer instead of campaigning', () => {
    const c = new TestCluster();
    c.elect(0);
    c.now += 300 * ms;
    c.fire(0, HEARTBEAT);
    c.deliverAll();
    const heardAt = c.state(1).heardAt;
    c.now = heardAt + 400 * ms;
    c.step(1, { kind: 'timer', timer: ELECTION });
    expect(c.state(1).role.kind).toBe('follower');
    expect(c.rangeOf(1, ELECTION)).toEqual([1000 * ms, 2000 * ms]);
  });

  it('a candidate increments its term, votes for itself, and saves both before it requests votes', () => {
    const c = candidate();
    expect(c.state(0).durable).toMatchObject({ term: 2, vote: 0 });
    expect(c.effects[0]).toBe('save');
    expect(c.effects.filter((kind) => kind === 'save')).toHaveLength(1);
  });

  it('a candidate wins with the votes of a majority, not before', () => {
    const c = candidate();
    exchange(c, 1, 0, grant(1, 0, 2));
    expect(c.state(0).role.kind).toBe('candidate');
    exchange(c, 2, 0, grant(2, 0, 2));
    expect(c.state(0).role.kind).toBe('leader');
  });

  it('a vote counts once, however often it arrives', () => {
    const c = candidate();
    exchange(c, 1, 0, grant(1, 0, 2));
    const state = c.state(0);
    exchange(c, 1, 0, grant(1, 0, 2));
    expect(c.state(0)).toBe(state);
  });

  it('a vote of another term does not count', () => {
    const c = candidate();
    const state = c.state(0);
    exchange(c, 1, 0, grant(1, 0, 1));
    exchange(c, 2, 0, grant(2, 0, 3));
    expect(c.state(0)).toBe(state);
  });

  it('a vote from a replaced member, or for an earlier incarnation of the candidate, does not count', () => {
    const c = candidate();
    const state = c.state(0);
    exchange(c, 1, 0, grant(1, 0, 2, { incarnation: incarnationOf(1, 2) }));
    exchange(c, 2, 0, grant(2, 0, 2, { to: incarnationOf(0, 2) }));
    expect(c.state(0)).toBe(state);
  });

  it('a vote of a learner does not count', () => {
    const members = [
      voter(0),
      voter(1),
      voter(2),
      { id: 3, incarnation: incarnationOf(3), suffrage: 'learner' as const },
    ];
    const c = new TestCluster({ nodes: 4, members });
    c.fire(0, ELECTION);
    const state = c.state(0);
    exchange(c, 3, 0, grant(3, 0, 2, { preVote: true }));
    expect(c.state(0)).toBe(state);
  });

  it('a voter grants one vote per term, to the first candidate that requests it', () => {
    const c = new TestCluster();
    c.now = 1000 * ms;
    expect(exchange(c, 1, 0, voteRequest(0, 2))).toMatchObject({ granted: true, term: 2 });
    expect(exchange(c, 2, 0, voteRequest(0, 2))).toMatchObject({ granted: false, term: 2 });
    expect(exchange(c, 2, 0, voteRequest(0, 3))).toMatchObject({ granted: true, term: 3 });
  });

  it('a voter grants its vote again to the same candidate, without another save', () => {
    const c = new TestCluster();
    c.now = 1000 * ms;
    exchange(c, 1, 0, voteRequest(0, 2));
    const state = c.state(0);
    expect(exchange(c, 1, 0, voteRequest(0, 2))).toMatchObject({ granted: true, term: 2 });
    expect(c.state(0)).toBe(state);
    expect(c.effects).not.toContain('save');
  });

  it('a vote is saved together with its term before the response is sent', () => {
    const c = new TestCluster();
    c.now = 1000 * ms;
    c.receive({ from: 1, to: 0, message: voteRequest(0, 2) });
    expect(c.effects.filter((kind) => kind === 'save' || kind === 'send')).toEqual(['save', 'send']);
    c.restart(0);
    c.now += 1000 * ms;
    expect(exchange(c, 2, 0, voteRequest(0, 2))).toMatchObject({ granted: false });
  });

  it('granting a vote restarts the election timer', () => {
    const c = new TestCluster();
    c.now = 1900 * ms;
    exchange(c, 1, 0, voteRequest(0, 2));
    expect(c.armedFor(0, ELECTION)).toBe(2900 * ms);
  });

  it('a candidate that hears the leader of its term becomes its follower', () => {
    const c = candidate();
    exchange(c, 1, 0, append(0, 2, [1, 1]));
    expect(c.state(0).role.kind).toBe('follower');
    expect(c.state(0).leader).toBe(1);
    expect(c.state(0).durable.vote).toBe(0);
    expect(c.rangeOf(0, ELECTION)).toEqual([1000 * ms, 2000 * ms]);
  });

  it('a candidate rejects a leader of an older term and remains a candidate', () => {
    const c = candidate();
    expect(exchange(c, 1, 0, append(0, 1, [1, 1]))).toMatchObject({ success: false, term: 2 });
    expect(c.state(0).role.kind).toBe('candidate');
  });

  it('an election that is undecided after one to two election timeouts restarts with a pre-vote', () => {
    const c = candidate();
    expect(c.rangeOf(0, ELECTION)).toEqual([1000 * ms, 2000 * ms]);
    c.fire(0, ELECTION);
    expect(c.state(0).role.kind).toBe('pre-candidate');
    expect(c.state(0).durable.term).toBe(2);
    expect(take(c, 'vote', 0, 1)).toMatchObject([{ preVote: true, term: 3 }]);
  });

  it('a refusal with a higher term ends a candidacy', () => {
    const c = candidate();
    exchange(c, 1, 0, grant(1, 0, 9, { granted: false }));
    expect(c.state(0).role.kind).toBe('follower');
    expect(c.state(0).durable).toMatchObject({ term: 9, vote: -1 });
  });

  it('a vote response that arrives after the election has ended is ignored, whatever its term', () => {
    const c = new TestCluster();
    const state = c.state(0);
    exchange(c, 1, 0, grant(1, 0, 9, { granted: false }));
    exchange(c, 1, 0, grant(1, 0, 1));
    expect(c.state(0)).toBe(state);
  });

  it('the only voter elects itself in one step, and saves before it sends any message', () => {
    const members = [voter(0), { id: 1, incarnation: incarnationOf(1), suffrage: 'learner' as const }];
    const c = new TestCluster({ nodes: 2, members });
    c.fire(0, ELECTION);
    expect(c.state(0).role.kind).toBe('leader');
    expect(c.state(0).durable).toMatchObject({ term: 2, vote: 0 });
    expect(c.state(0).commit).toBe(2);
    expect(c.effects.filter((kind) => kind !== 'note')).toEqual(['save', 'send']);
  });

  it('a new leader sends heartbeats to all members at once', () => {
    const c = new TestCluster({ nodes: 5 });
    c.elect(0);
    for (const id of [1, 2, 3, 4]) expect(c.state(id).leader).toBe(0);
  });

  it('simultaneous candidates split the vote, and a later candidacy decides it', () => {
    const c = new TestCluster({ nodes: 4 });
    c.fire(0, ELECTION);
    c.step(1, { kind: 'timer', timer: ELECTION });
    c.deliverAll((flight) => flight.message.kind !== 'vote' || flight.message.preVote);
    expect([0, 1].map((id) => c.state(id).role.kind)).toEqual(['candidate', 'candidate']);
    const halves = [0, 1, 0, 1];
    c.deliverAll(({ from, to }) => halves[from] === halves[to]);
    expect([2, 3].map((id) => c.state(id).durable.vote)).toEqual([0, 1]);
    c.deliverAll();
    expect(c.leaders()).toEqual([]);
    c.elapse(3000 * ms, [1]);
    expect(c.leaders()).toEqual([1]);
    expect(c.state(1).durable.term).toBe(3);
  });
});
