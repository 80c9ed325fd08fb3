import { describe, expect, it } from 'vitest';
import { leaseDuration } from '../../../core/raft/index.ts';
import type { Image } from '../cluster.ts';
import { MonitorFixture } from '../testing/monitor-fixture.ts';
import {
  configure,
  context,
  withLeaderRole,
  inTerm,
  options,
  voters,
  withImage,
} from '../testing/builders.ts';
import {
  adopt,
  append,
  commit,
  elect,
  entriesOf,
  granted,
  hear,
  renew,
  campaign,
  stateOf,
  vote,
  win,
  write,
} from '../testing/election.ts';
import { leadership } from './leadership.ts';

const fixture = (members = 3): MonitorFixture =>
  new MonitorFixture(leadership(context), 7)
    .ignoring('leader-steps-down')
    .ignoring('leader-forgotten')
    .startAll(members);

describe('the property one-answer-200', () => {
  const twoLeaders = (): MonitorFixture => {
    const b = fixture(5);
    elect(b, 0, [1, 2]);
    hear(b, 1, 0);
    hear(b, 2, 0);
    renew(b, 0);
    return b;
  };
  const other = (b: MonitorFixture): void => {
    for (const node of [3, 4]) adopt(b, node, 2);
    campaign(b, 3, [4, 2]);
    for (const node of [4, 2]) vote(b, node, 3, 3);
    win(b, 3, [4, 2]);
  };

  it('fails if two leases are valid at the same instant, even if one holder is paused', () => {
    for (const paused of [false, true]) {
      const b = twoLeaders();
      b.world.node(0).paused = paused;
      other(b);
      renew(b, 3);
      expect(b.violated).toContain('one-answer-200');
    }
  });

  it('allows an old leader whose lease has expired or was given up for a transfer, and counts as exercised', () => {
    const expired = twoLeaders();
    expired.pass(options.heartbeatTimeout);
    other(expired);
    hear(expired, 4, 3);
    hear(expired, 2, 3);
    renew(expired, 3);
    expect(expired.end().violated).toEqual([]);
    expect(expired.exercised.get('one-answer-200')).toBe(1);
    const forfeited = twoLeaders();
    forfeited.step(0, withLeaderRole(stateOf(forfeited, 0), { leaseForfeited: true }));
    other(forfeited);
    renew(forfeited, 3);
    expect(forfeited.violated).not.toContain('one-answer-200');
  });

  it('fails if a node returns 200 while another holds a lease, and allows an old leader to return 429', () => {
    const answering = (status: 200 | 429, target = '/health-checks/controller/raft'): MonitorFixture => {
      const b = twoLeaders().ignoring('lease-covered');
      b.pass(options.heartbeatTimeout);
      other(b);
      renew(b, 3);
      const request = b.request(0, { kind: 'http', tag: 1, method: 'HEAD', target });
      return b.respond(0, request, { kind: 'http-response', tag: 1, status, allow: null, body: null });
    };
    expect(answering(200).violated).toEqual(['one-answer-200']);
    expect(answering(429).violated).toEqual([]);
    // Every node is healthy at the same time.
    expect(answering(200, '/health-checks').violated).toEqual([]);
  });

  it('is not checked while a clock is beyond the drift bound', () => {
    const b = twoLeaders();
    b.world.node(4).ppm = 600;
    b.conditions();
    other(b);
    renew(b, 3);
    expect(b.violated).not.toContain('one-answer-200');
  });
});

describe('the property lease-covered', () => {
  const led = (): MonitorFixture => {
    const b = fixture();
    elect(b, 0, [1]);
    hear(b, 1, 0);
    return b;
  };

  it('passes if a lease starts when the heartbeats that a quorum acknowledged were sent', () => {
    const b = led();
    b.pass(50_000);
    renew(b, 0, 50_000);
    expect(b.end().violated).toEqual([]);
    expect(b.exercised.get('lease-covered')).toBe(1);
  });

  it('fails if a lease starts when the responses arrive', () => {
    const b = led();
    b.pass(50_000);
    renew(b, 0);
    expect(b.violated).toEqual(['lease-covered']);
  });

  it("compares a lease with the voters' no-vote periods in true time, because a voter's clock can have any offset", () => {
    const b = fixture();
    b.stop(1);
    b.world.node(1).offset = 5_000_000;
    b.start(1, b.world.node(1).durable);
    elect(b, 0, [1]);
    hear(b, 1, 0);
    renew(b, 0);
    expect(b.violated).toEqual([]);
  });

  it('assumes that a voter that is down or has lost its disk grants no vote', () => {
    const down = led();
    down.pass(50_000);
    down.stop(1).stop(2);
    renew(down, 0);
    expect(down.violated).toEqual([]);
  });

  it('fails if a restarted voter may vote again before the lease ends', () => {
    const b = led();
    renew(b, 0);
    b.stop(1);
    b.start(1, b.world.node(1).durable, { ...stateOf(fixture(), 1), heardAt: -options.heartbeatTimeout });
    expect(b.violated).toEqual(['lease-covered']);
  });

  /**
   * Node 0 leads voters 0–3, and nodes 1 and 2 hear it. The log of node 3 has a different configuration. If
   * its disk differs from its state, node 3 is between a save and the release of that step.
   */
  const withOther = (electable: boolean, known: 4 | 7 = 7, saved = known): MonitorFixture => {
    const b = fixture(4);
    elect(b, 0, [1, 2]);
    for (const node of [1, 2, ...(electable ? [3] : [])]) write(b, node, ...entriesOf(b, 0));
    commit(b, 0, 2);
    for (const node of [1, 2]) hear(b, node, 0);
    const state = stateOf(b, 3);
    const image = (count: number): Image => ({
      ...state.durable,
      log: append(state, configure(state.durable.term, voters(count))),
    });
    b.step(3, withImage(state, image(known)));
    if (saved !== known) b.save(3, image(saved));
    for (const node of [4, 5, 6]) b.start(node, { ...state.durable, incarnation: node + 1 });
    b.pass(options.heartbeatTimeout);
    for (const node of [1, 2]) hear(b, node, 0);
    renew(b, 0);
    return b;
  };

  it('checks the configurations of all electable members, and of no others', () => {
    expect(withOther(true).violated).toEqual(['lease-covered']);
    expect(withOther(false).violated).toEqual([]);
  });

  it.each([
    { name: 'passes if the same step commits the first', committed: 3, violated: [] },
    { name: 'fails if the first is not committed', committed: 2, violated: ['lease-covered'] },
  ])('with a lease after a second removal, $name', ({ committed, violated }) => {
    const b = led();
    for (const node of [1, 2]) write(b, node, ...entriesOf(b, 0));
    commit(b, 0, 2);
    const { term } = stateOf(b, 0).durable;
    for (const node of [0, 1]) write(b, node, ...entriesOf(b, node), configure(term, voters(2)));
    b.pass(options.heartbeatTimeout);
    const state = stateOf(b, 0);
    const alone = withImage(state, { ...state.durable, log: append(state, configure(term, voters(1))) });
    b.step(0, { ...withLeaderRole(alone, { quorumSentAt: b.world.localClock(0) }), commit: committed });
    expect(b.violated).toEqual(violated);
  });

  it('uses the configuration on the disk of a member that is in the middle of a step', () => {
    expect(withOther(true, 7, 4).violated).toEqual([]);
    expect(withOther(true, 4, 7).violated).toEqual(['lease-covered']);
  });
});

describe('the property vote-guard', () => {
  it('fails if a voter grants a vote or pre-vote soon after hearing from a leader', () => {
    const b = fixture();
    elect(b, 0, [1]);
    hear(b, 1, 0);
    b.pass(options.heartbeatTimeout - 1);
    vote(b, 1, 2, 3);
    expect(b.violated).toEqual(['vote-guard']);
    const pre = fixture();
    elect(pre, 0, [1]);
    hear(pre, 1, 0);
    pre.send(1, 2, granted(2, 3, true));
    expect(pre.violated).toEqual(['vote-guard']);
  });

  it('fails if a voter grants a vote soon after a restart', () => {
    const b = fixture();
    b.pass(10 * options.heartbeatTimeout);
    b.stop(1).start(1, b.world.node(1).durable, { ...stateOf(fixture(), 1), heardAt: 0 });
    vote(b, 1, 2, 2);
    expect(b.violated).toEqual(['vote-guard']);
  });

  it('fails if a voter starts its own election too soon', () => {
    const b = fixture();
    campaign(b, 0, []);
    expect(b.violated).toEqual(['vote-guard']);
  });

  it('allows votes once a heartbeat timeout has passed without contact with a leader', () => {
    const b = fixture();
    elect(b, 0, [1]);
    hear(b, 1, 0);
    b.pass(options.heartbeatTimeout);
    b.send(1, 2, granted(2, 3, true));
    vote(b, 1, 2, 3);
    expect(b.end().violated).toEqual([]);
    expect(b.exercised.get('vote-guard')).toBe(4);
  });

  it('allows early votes only for the term that a leader has announced with TimeoutNow', () => {
    for (const announced of [true, false]) {
      const b = fixture();
      elect(b, 0, [1]);
      hear(b, 1, 0);
      if (announced) b.send(0, 2, { kind: 'timeout-now', term: 2, to: 3 });
      const state = stateOf(b, 1);
      const request = {
        kind: 'vote' as const,
        term: 3,
        to: 2,
        incarnation: 3,
        preVote: false,
        transfer: true,
        lastIndex: 2,
        lastTerm: 2,
      };
      b.step(1, withImage(state, inTerm(state.durable, 3, 2)), {
        kind: 'receive',
        from: 2,
        message: request,
      });
      expect(b.violated).toEqual(announced ? [] : ['vote-guard']);
    }
  });
});

describe('the property leader-forgotten', () => {
  const { heartbeatTimeout } = options;
  const watched = (): MonitorFixture =>
    new MonitorFixture(leadership(context))
      .ignoring('leader-steps-down')
      .ignoring('leader-returns')
      .startAll();

  it('fails if a member still follows a leader that has been silent for too long', () => {
    const b = watched();
    elect(b, 0, [1]);
    hear(b, 1, 0);
    b.pass(heartbeatTimeout);
    hear(b, 1, 0);
    b.pass(3 * heartbeatTimeout);
    expect(b.violated).toEqual([]);
    b.pass(30_000);
    expect(b.violated).toEqual(['leader-forgotten']);
  });

  it('passes if a member forgets its leader in time, and exempts a paused member', () => {
    const b = watched();
    elect(b, 0, [1]);
    hear(b, 1, 0);
    b.pass(2 * heartbeatTimeout);
    b.step(1, { ...stateOf(b, 1), leader: -1 });
    b.pass(10 * heartbeatTimeout);
    hear(b, 2, 0);
    b.world.node(2).paused = true;
    b.pass(10 * heartbeatTimeout);
    expect(b.end().violated).toEqual([]);
    expect(b.exercised.get('leader-forgotten')).toBe(1);
    b.world.node(2).paused = false;
    b.conditions().pass(0);
    expect(b.violated).toEqual(['leader-forgotten']);
  });
});

describe('the property transfer-ends', () => {
  const transferring = (): MonitorFixture => {
    const b = fixture();
    elect(b, 0, [1]);
    const transfer = { target: 1, request: 9, tag: 1, announced: false };
    b.step(0, withLeaderRole(stateOf(b, 0), { transfer }));
    return b;
  };

  it('fails if a transfer continues after its deadline', () => {
    const b = transferring();
    b.pass(options.electionTimeout);
    expect(b.violated).toEqual([]);
    b.pass(options.electionTimeout);
    expect(b.violated).toEqual(['transfer-ends']);
  });

  it('passes if a transfer ends in time, and extends the deadline for a paused node', () => {
    const b = transferring();
    b.step(0, withLeaderRole(stateOf(b, 0), { transfer: null }));
    b.respond(0, 9, { kind: 'refused', tag: 1, reason: 'TRANSFER_FAILED', leader: null });
    b.pass(10 * options.electionTimeout).end();
    expect(b.exercised.get('transfer-ends')).toBe(1);
    const paused = transferring();
    paused.world.node(0).paused = true;
    paused.pass(3 * options.electionTimeout);
    expect(b.violated).toEqual([]);
    expect(paused.violated).toEqual([]);
    paused.world.node(0).paused = false;
    paused.conditions().pass(0);
    expect(paused.violated).toEqual(['transfer-ends']);
  });

  it('fails if a leader replaces a transfer with another one after it has sent TimeoutNow', () => {
    for (const change of [{ target: 2 }, { request: 10 }, { announced: false }]) {
      const b = transferring();
      const announced = { target: 1, request: 9, tag: 1, announced: true };
      b.step(0, withLeaderRole(stateOf(b, 0), { transfer: announced, leaseForfeited: true }));
      expect(b.violated).toEqual([]);
      b.step(0, withLeaderRole(stateOf(b, 0), { transfer: { ...announced, ...change } }));
      expect(b.violated).toEqual(['transfer-ends']);
    }
  });

  it('tracks a new transfer that starts with a response that also renews the lease', () => {
    const b = transferring();
    b.step(0, withLeaderRole(stateOf(b, 0), { transfer: null }));
    b.respond(0, 9, { kind: 'refused', tag: 1, reason: 'TRANSFER_FAILED', leader: null });
    b.pass(options.electionTimeout - 10_000);
    hear(b, 1, 0);
    const transfer = { target: 1, request: 10, tag: 2, announced: false };
    b.step(0, withLeaderRole(stateOf(b, 0), { transfer, quorumSentAt: b.world.localClock(0) }));
    b.pass(100_000);
    expect(b.violated).toEqual([]);
    b.pass(2 * options.electionTimeout);
    expect(b.violated).toEqual(['transfer-ends']);
  });

  it('restarts the deadline of a transfer that starts again in the step in which it timed out', () => {
    const started = { kind: 'transfer-started' as const, term: 2, target: 1 };
    const b = transferring().note(0, started);
    b.respond(0, 9, { kind: 'refused', tag: 1, reason: 'TRANSFER_FAILED', leader: null });
    b.pass(options.electionTimeout).note(0, started).pass(options.electionTimeout);
    expect(b.violated).toEqual([]);
    b.pass(options.electionTimeout);
    expect(b.violated).toEqual(['transfer-ends']);
  });

  it('fails if a transfer ends without a response to the requester', () => {
    const b = transferring();
    b.step(0, withLeaderRole(stateOf(b, 0), { transfer: null }));
    b.pass(2 * options.electionTimeout);
    expect(b.violated).toEqual(['transfer-ends']);
  });

  it('fails if a leader keeps leading after it has sent TimeoutNow', () => {
    const b = transferring();
    const transfer = { target: 1, request: 9, tag: 1, announced: true };
    b.step(0, withLeaderRole(stateOf(b, 0), { transfer, leaseForfeited: true }));
    expect(b.violated).toEqual([]);
    b.step(0, withLeaderRole(stateOf(b, 0), { transfer: null }));
    expect(b.violated).toEqual(['transfer-ends']);
  });
});

describe('the lease in these tests', () => {
  it("is shorter than the voters' no-vote period by the drift of two clocks", () => {
    expect(leaseDuration(options)).toBeLessThan(options.heartbeatTimeout);
  });
});
