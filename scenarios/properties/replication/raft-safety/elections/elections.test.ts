import { describe, expect, it } from 'vitest';
import { MonitorFixture } from '../../../testing/monitor-fixture.ts';
import { context, inTerm, noop, preparedDisk, withImage } from '../../../testing/builders.ts';
import {
  adopt,
  elect,
  granted,
  hear,
  campaign,
  stateOf,
  vote,
  win,
  write,
} from '../../../testing/election.ts';
import { raftSafety } from '../raft-safety.ts';

const fixture = (): MonitorFixture => new MonitorFixture(raftSafety(context)).startAll();

describe('an election', () => {
  it('violates no property if it is correct, nor does a second one', () => {
    const b = fixture();
    elect(b, 0, [1]);
    elect(b, 1, [2]);
    expect(b.end().violated).toEqual([]);
    expect(b.exercised.get('elected-by-majority')).toBe(2);
    expect(b.exercised.get('vote-sound')).toBeGreaterThan(1);
  });

  it('fails elected-by-majority if the leader lacks the votes of a majority', () => {
    const b = fixture();
    campaign(b, 0, [1]);
    win(b, 0, []);
    expect(b.violated).toEqual(['elected-by-majority']);
  });
});

describe('the property vote-sound', () => {
  it('fails if a disk records a second vote in the same term', () => {
    const b = fixture();
    vote(b, 2, 0, 2);
    vote(b, 2, 1, 2);
    expect(b.violated).toEqual(['vote-sound']);
  });

  it('fails if a second vote is sent after the first was forgotten', () => {
    const b = fixture();
    vote(b, 2, 0, 2);
    adopt(b, 2, 2);
    vote(b, 2, 1, 2);
    expect(b.violated).toEqual(['term-vote-monotonic', 'vote-sound']);
  });

  it('fails on a vote without a request, such as one kept from the previous term', () => {
    const b = fixture();
    vote(b, 2, 0, 2);
    const state = stateOf(b, 2);
    b.step(2, withImage(state, inTerm(state.durable, 3, 0)));
    expect(b.violated).toEqual(['vote-sound']);
  });

  it('allows a voter to grant its vote to the same candidate again', () => {
    const b = fixture();
    vote(b, 2, 0, 2);
    b.send(2, 0, granted(3, 2));
    expect(b.violated).toEqual([]);
  });

  it('fails if a vote is sent before it is durable', () => {
    const b = fixture();
    b.send(2, 0, granted(3, 2));
    expect(b.violated).toContain('vote-sound');
  });

  it('fails if a candidate counts a vote of an earlier term', () => {
    const b = fixture();
    vote(b, 1, 0, 2);
    campaign(b, 0, [1]);
    campaign(b, 0, [1]);
    const state = stateOf(b, 0);
    b.step(0, { ...state, role: { kind: 'candidate', transfer: false, granted: [0, 1] } });
    expect(b.violated).toEqual(['vote-sound']);
  });

  it('fails if a candidate counts a vote that was cast for another', () => {
    const b = fixture();
    vote(b, 1, 2, 2);
    campaign(b, 0, [1]);
    b.step(0, { ...stateOf(b, 0), role: { kind: 'candidate', transfer: false, granted: [0, 1] } });
    expect(b.violated).toEqual(['vote-sound']);
  });

  it('treats a node with a new disk as a new member, which may vote again but does not count as the old one', () => {
    const b = fixture();
    vote(b, 1, 2, 2);
    b.stop(1).start(1);
    b.step(1, { ...stateOf(fixture(), 1), durable: { ...preparedDisk(1), incarnation: 77 } }, null);
    vote(b, 1, 0, 2);
    expect(b.violated).toEqual([]);
    campaign(b, 0, [2]);
    b.step(0, { ...stateOf(b, 0), role: { kind: 'candidate', transfer: false, granted: [0, 1] } });
    expect(b.violated).toEqual(['vote-sound']);
  });
});

describe('the property term-vote-monotonic', () => {
  it('fails if the term decreases', () => {
    const b = fixture();
    adopt(b, 0, 5);
    b.save(0, inTerm(preparedDisk(0), 4));
    expect(b.violated).toEqual(['term-vote-monotonic']);
  });

  it('fails if a vote is forgotten within its term, even across a restart', () => {
    const b = fixture();
    vote(b, 0, 1, 2);
    b.stop(0).start(0, inTerm(preparedDisk(0), 2));
    expect(b.violated).toEqual(['term-vote-monotonic']);
  });

  it('allows the vote to be cleared in a new term', () => {
    const b = fixture();
    vote(b, 0, 1, 2);
    adopt(b, 0, 3);
    expect(b.violated).toEqual([]);
    expect(b.end().exercised.get('term-vote-monotonic')).toBe(2);
  });
});

describe('the property votes-for-up-to-date', () => {
  const request = (lastIndex: number, lastTerm: number, preVote = false) => ({
    kind: 'vote' as const,
    term: preVote ? 2 : 1,
    to: 2,
    incarnation: 1,
    preVote,
    transfer: false,
    lastIndex,
    lastTerm,
  });

  it("fails if a request misstates the end of the candidate's log, including an empty log after a snapshot", () => {
    for (const [lastIndex, lastTerm, expected] of [
      [1, 1, []],
      [1, 0, ['votes-for-up-to-date']],
      [2, 1, ['votes-for-up-to-date']],
    ] as const) {
      const b = fixture();
      b.send(0, 1, request(lastIndex, lastTerm, true));
      expect(b.violated).toEqual(expected);
    }
  });

  it('fails on a vote for a candidate whose log is shorter or ends in an earlier term', () => {
    const shorter = fixture();
    write(shorter, 1, noop(1));
    vote(shorter, 1, 0, 2);
    expect(shorter.violated).toEqual(['votes-for-up-to-date']);
    const older = fixture();
    write(older, 0, noop(1), noop(1));
    write(older, 1, noop(2));
    vote(older, 1, 0, 3);
    expect(older.violated).toEqual(['votes-for-up-to-date']);
  });

  it('allows a vote for a candidate whose log is longer or ends in a later term', () => {
    const longer = fixture();
    write(longer, 0, noop(1));
    vote(longer, 1, 0, 2);
    const later = fixture();
    write(later, 0, noop(2));
    write(later, 1, noop(1), noop(1));
    vote(later, 1, 0, 3);
    expect(longer.end().violated).toEqual([]);
    expect(later.end().violated).toEqual([]);
    expect(later.exercised.get('votes-for-up-to-date')).toBe(1);
  });
});

describe('the property waits-after-vote', () => {
  const { heartbeatTimeout } = context.options;

  it('fails if a voter starts an election within a heartbeat timeout after its vote, by its own clock', () => {
    for (const [passed, expected] of [
      [heartbeatTimeout - 1, ['waits-after-vote']],
      [heartbeatTimeout, []],
    ] as const) {
      const b = fixture();
      vote(b, 1, 0, 2);
      b.pass(passed);
      campaign(b, 1, []);
      expect(b.end().violated).toEqual(expected);
      expect(b.exercised.get('waits-after-vote')).toBe(2);
    }
  });

  it('allows an early election after TimeoutNow, after a restart, or without a vote for another candidate', () => {
    const told = fixture();
    vote(told, 1, 0, 2);
    const state = stateOf(told, 1);
    told.step(
      1,
      {
        ...withImage(state, inTerm(state.durable, 3, 1)),
        role: { kind: 'candidate', transfer: true, granted: [1] },
      },
      { kind: 'receive', from: 0, message: { kind: 'timeout-now', term: 2, to: 2 } },
    );
    const restarted = fixture();
    vote(restarted, 1, 0, 2);
    restarted.stop(1).start(1, restarted.world.node(1).durable);
    campaign(restarted, 1, []);
    const itself = fixture();
    campaign(itself, 1, [2]);
    adopt(itself, 1, 3);
    campaign(itself, 1, []);
    for (const b of [told, restarted, itself]) {
      expect(b.end().violated).toEqual([]);
    }
    // Only a vote for another node counts, and the election does not.
    expect([told, restarted, itself].map((b) => b.exercised.get('waits-after-vote') ?? 0)).toEqual([1, 1, 0]);
  });
});

describe('the property counts-only-members', () => {
  it('fails if a pre-vote or vote of a non-voter is counted', () => {
    const b = fixture();
    b.step(0, { ...stateOf(b, 0), role: { kind: 'pre-candidate', granted: [0, 7] } });
    expect(b.violated).toEqual(['counts-only-members']);
  });
});

describe('the property leader-belief', () => {
  it('fails if a leader has stepped down but still names itself as leader', () => {
    const b = fixture();
    elect(b, 0, [1]);
    b.step(0, { ...stateOf(b, 0), role: { kind: 'follower', transfer: null } });
    expect(b.violated).toEqual(['leader-belief']);
  });

  it('fails if a member names the wrong leader for its term', () => {
    const b = fixture();
    elect(b, 0, [1]);
    hear(b, 1, 0);
    expect(b.violated).toEqual([]);
    b.step(2, { ...withImage(stateOf(b, 2), inTerm(stateOf(b, 2).durable, 2)), leader: 1 });
    expect(b.violated).toEqual(['leader-belief']);
    expect(b.exercised.get('leader-belief')).toBeGreaterThan(2);
  });

  it('fails if a leader is elected in a term in which others have followed a different node', () => {
    const b = fixture();
    b.step(2, { ...withImage(stateOf(b, 2), inTerm(stateOf(b, 2).durable, 2)), leader: 1 });
    campaign(b, 0, [1]);
    vote(b, 1, 0, 2);
    win(b, 0, [1]);
    expect(b.violated).toEqual(['leader-belief']);
  });
});

describe('the property answers-its-leader', () => {
  const echo = (term: number, sentAt: number) => ({
    kind: 'append-response' as const,
    term,
    incarnation: 2,
    round: 1,
    sentAt,
    success: false,
    index: 0,
    conflictTerm: 0,
    conflictIndex: 0,
  });

  it("fails if a response echoes the heartbeat round of a node that does not lead the response's term", () => {
    const b = fixture();
    elect(b, 0, [1]);
    hear(b, 1, 0);
    b.send(1, 0, echo(2, 5)).send(1, 2, echo(2, -1));
    expect(b.violated).toEqual([]);
    b.send(1, 2, echo(2, 5));
    expect(b.violated).toEqual(['answers-its-leader']);
  });
});

describe('the property votes-for-up-to-date, for pre-votes', () => {
  it('fails on a pre-vote for a candidate whose log was less up to date at the time of its request', () => {
    for (const [lastIndex, expected] of [
      [2, []],
      [1, ['votes-for-up-to-date']],
    ] as const) {
      const b = fixture();
      write(b, 1, noop(1));
      if (lastIndex === 2) write(b, 0, noop(1));
      b.step(0, { ...stateOf(b, 0), role: { kind: 'pre-candidate', granted: [0] } });
      b.send(0, 1, {
        kind: 'vote',
        term: 2,
        to: 2,
        incarnation: 1,
        preVote: true,
        transfer: false,
        lastIndex,
        lastTerm: 1,
      });
      b.send(1, 0, granted(2, 2, true));
      expect(b.violated).toEqual(expected);
    }
  });
});
