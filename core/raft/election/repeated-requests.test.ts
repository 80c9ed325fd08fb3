import { describe, expect, it } from 'vitest';
import { exchange, grant, voteRequest } from '../testing/messages.ts';
import { TestCluster } from '../testing/test-cluster.ts';
import { ELECTION, HEARTBEAT } from '../types/timers.ts';

describe('repeated vote requests', () => {
  it('go only to the voters that have not granted the request', () => {
    const c = new TestCluster({ nodes: 5 });
    c.fire(0, ELECTION);
    const first = c.drop();
    exchange(c, 1, 0, grant(1, 0, 2, { preVote: true }));
    exchange(c, 2, 0, voteRequest(0, 1, { preVote: true }));
    c.fire(0, HEARTBEAT);
    expect(c.drop()).toEqual(first.filter(({ to }) => to !== 1));
  });

  it('elect a candidate in its term, although its first requests were lost', () => {
    const c = new TestCluster();
    c.fire(0, ELECTION);
    exchange(c, 1, 0, grant(1, 0, 2, { preVote: true }));
    c.drop();
    exchange(c, 2, 0, voteRequest(0, 1, { preVote: true }));
    c.fire(0, HEARTBEAT);
    c.deliverAll();
    expect({ leaders: c.leaders(), term: c.state(0).durable.term }).toEqual({ leaders: [0], term: 2 });
  });

  it('are not scheduled for a voter that has kept to its known leader, as in hashicorp/raft', () => {
    const c = new TestCluster();
    c.fire(0, ELECTION);
    exchange(c, 1, 0, voteRequest(0, 1, { preVote: true, keptToLeader: true }));
    expect(c.armedFor(0, HEARTBEAT)).toBeUndefined();
  });

  it.each([
    { term: 1, granted: false },
    { term: 2, granted: true },
  ])('are scheduled only by a pre-vote that is rejected: %o', ({ term, granted }) => {
    const c = new TestCluster();
    c.fire(0, ELECTION);
    c.drop();
    expect(exchange(c, 1, 0, voteRequest(0, term, { preVote: true }))).toMatchObject({ granted });
    expect(c.armedFor(0, HEARTBEAT) === undefined).toBe(granted);
  });
});
