import { describe, expect, it } from 'vitest';
import type { AppendResponse, VoteRequest, VoteResponse } from '../../../core/raft/index.ts';
import type { ClusterTypes } from '../../nodes/raft-cluster/types.ts';
import type { MemberState } from '../cluster.ts';
import { MonitorFixture } from '../testing/monitor-fixture.ts';
import {
  configure,
  inTerm,
  asLeader,
  options,
  preparedDisk,
  voters,
  withEntries,
  withImage,
} from '../testing/builders.ts';
import { adopt, commit, elect, hear, campaign, stateOf, vote, write } from '../testing/election.ts';
import { stepRules } from '../steps/step-rules.ts';

type Message = ClusterTypes['Message'];

const FOLLOWER = { kind: 'follower', transfer: null } as const;

/** Checks only one rule, because hand-made steps violate many others. */
function fixtureOf(id: string): MonitorFixture {
  const family = stepRules({});
  return new MonitorFixture({ ...family, properties: family.properties.filter((info) => info.id === id) });
}

const fixture = (id: string): MonitorFixture => fixtureOf(id).startAll();

/** Node 0 leads term 2. */
function led(): MonitorFixture {
  const b = fixture('follows-later-terms');
  elect(b, 0, [1]);
  return b;
}

/** Returns whether the node violates the rule by receiving the message and ending in this state. */
function takes(
  b: MonitorFixture,
  node: number,
  from: number,
  message: Message,
  after = stateOf(b, node),
): boolean {
  return b.step(node, after, { kind: 'receive', from, message }).pass(0).violated.length > 0;
}

const adopting = (b: MonitorFixture, node: number, term: number, leader = -1): MemberState => ({
  ...withImage(stateOf(b, node), inTerm(stateOf(b, node).durable, term)),
  role: FOLLOWER,
  leader,
});

describe('the property role-transitions', () => {
  const candidate = (b: MonitorFixture, term: number, vote = 0): void => {
    const state = stateOf(b, 0);
    const image = inTerm(state.durable, term, vote);
    b.step(0, { ...withImage(state, image), role: { kind: 'candidate', transfer: false, granted: [0] } });
  };

  it('fails if a follower becomes a candidate without a pre-vote', () => {
    const b = fixture('role-transitions');
    candidate(b, 2);
    expect(b.pass(0).violated).toEqual(['role-transitions']);
  });

  it('allows a follower to become a candidate in the next term after TimeoutNow', () => {
    for (const [term, expected] of [
      [5, []],
      [6, ['role-transitions']],
    ] as const) {
      const b = fixture('role-transitions');
      const state = stateOf(b, 0);
      const image = inTerm(state.durable, term, 0);
      const told = { kind: 'timeout-now' as const, term: 4, to: 1 };
      b.step(
        0,
        { ...withImage(state, image), role: { kind: 'candidate', transfer: true, granted: [0] } },
        { kind: 'receive', from: 1, message: told },
      );
      expect(b.pass(0).violated).toEqual(expected);
    }
  });

  it('fails if a candidate skips a term or does not vote for itself', () => {
    for (const [term, own] of [
      [3, 0],
      [2, 1],
    ] as const) {
      const b = fixture('role-transitions');
      campaign(b, 0, []);
      candidate(b, term, own);
      expect(b.pass(0).violated).toContain('role-transitions');
    }
  });

  it('fails if a pre-candidate raises its term', () => {
    const b = fixture('role-transitions');
    const state = stateOf(b, 0);
    const image = inTerm(state.durable, 2);
    b.step(0, { ...withImage(state, image), role: { kind: 'pre-candidate', granted: [0] } });
    expect(b.pass(0).violated).toEqual(['role-transitions']);
  });

  it('fails if a leader becomes a candidate or stays leader in a new term', () => {
    const again = fixture('role-transitions');
    elect(again, 0, [1]);
    again.step(0, { ...stateOf(again, 0), leader: -1, role: { kind: 'pre-candidate', granted: [0] } });
    expect(again.pass(0).violated).toEqual(['role-transitions']);
    const on = fixture('role-transitions');
    elect(on, 0, [1]);
    vote(on, 1, 0, 3);
    const state = stateOf(on, 0);
    on.step(0, withImage(state, inTerm(state.durable, 3, 0)));
    expect(on.pass(0).violated).toEqual(['role-transitions']);
  });

  it('allows only a single voter to become leader in one step', () => {
    for (const [count, expected] of [
      [1, []],
      [2, ['role-transitions']],
    ] as const) {
      const b = fixtureOf('role-transitions').startAll(count);
      const state = stateOf(b, 0);
      const image = withEntries(inTerm(state.durable, 2, 0));
      b.step(0, asLeader(withImage(state, image), []));
      expect(b.pass(0).violated).toEqual(expected);
    }
  });

  it('fails if a node does not start as a follower', () => {
    const b = fixtureOf('role-transitions');
    const state = stateOf(fixture('role-transitions'), 0);
    b.start(0, preparedDisk(0), { ...state, role: { kind: 'pre-candidate', granted: [0] } });
    expect(b.pass(0).violated).toEqual(['role-transitions']);
  });
});

describe('the property campaigns-only-as-voter', () => {
  it('fails if a learner starts an election', () => {
    const b = fixture('campaigns-only-as-voter');
    const members = voters(3).map((member) =>
      member.id === 0 ? { ...member, suffrage: 'learner' as const } : member,
    );
    for (const node of [1, 2]) write(b, node, configure(1, members));
    commit(b, 1, 2);
    write(b, 0, configure(1, members));
    campaign(b, 0, []);
    expect(b.pass(0).violated).toEqual(['campaigns-only-as-voter']);
  });

  it('fails if a node starts an election although the configuration names another incarnation', () => {
    const b = fixture('campaigns-only-as-voter');
    const state = stateOf(b, 0);
    const other = { ...state, durable: { ...state.durable, incarnation: 99 } };
    b.step(0, other);
    campaign(b, 0, []);
    expect(b.pass(0).violated).toEqual(['campaigns-only-as-voter']);
  });

  it('fails if a node starts an election although it knows of its removal', () => {
    const b = fixture('campaigns-only-as-voter');
    const state = stateOf(b, 0);
    b.step(0, { ...state, durable: { ...state.durable, removed: true } });
    campaign(b, 0, []);
    expect(b.pass(0).violated).toEqual(['campaigns-only-as-voter']);
  });
});

describe('the property tells-stale-leaders', () => {
  it('fails if a member does not respond to the leader of an earlier term', () => {
    for (const answers of [true, false]) {
      const b = fixture('tells-stale-leaders');
      adopt(b, 1, 5);
      const message = {
        kind: 'append' as const,
        term: 4,
        to: 2,
        round: 1,
        sentAt: 0,
        prevIndex: 1,
        prevTerm: 1,
        entries: [],
        commit: 1,
      };
      b.deliver(0, 1, message).step(1, stateOf(b, 1), { kind: 'receive', from: 0, message });
      const refusal = {
        kind: 'append-response' as const,
        term: 5,
        incarnation: 2,
        round: 0,
        sentAt: -1,
        success: false,
        index: 0,
        conflictTerm: 0,
        conflictIndex: 0,
      };
      if (answers) b.send(1, 0, refusal);
      b.step(1, { ...stateOf(b, 1), heardAt: 7 });
      expect(b.pass(0).violated).toEqual(answers ? [] : ['tells-stale-leaders']);
    }
  });
});

describe('the property heeds-only-members', () => {
  it("fails if a leader steps down because of a non-member's response", () => {
    for (const [incarnation, expected] of [
      [2, []],
      [9, ['heeds-only-members']],
    ] as const) {
      const b = fixture('heeds-only-members');
      elect(b, 0, [1]);
      const state = stateOf(b, 0);
      const message = {
        kind: 'append-response' as const,
        term: 3,
        incarnation,
        round: 0,
        sentAt: -1,
        success: false,
        index: 0,
        conflictTerm: 0,
        conflictIndex: 0,
      };
      const after = withImage(state, inTerm(state.durable, 3));
      b.step(
        0,
        { ...after, leader: -1, role: { kind: 'follower', transfer: null } },
        { kind: 'receive', from: 1, message },
      );
      expect(b.pass(0).violated).toEqual(expected);
    }
  });
});

describe('the property follows-later-terms', () => {
  const refusal = (term: number, incarnation = 2): AppendResponse => ({
    kind: 'append-response',
    term,
    incarnation,
    round: 0,
    sentAt: -1,
    success: false,
    index: 0,
    conflictTerm: 0,
    conflictIndex: 0,
  });
  const append = (term: number): Message => ({
    kind: 'append',
    term,
    to: 2,
    round: 1,
    sentAt: 0,
    prevIndex: 1,
    prevTerm: 1,
    entries: [],
    commit: 1,
  });
  const request = (term: number, preVote = false): VoteRequest => ({
    kind: 'vote',
    term,
    to: 2,
    incarnation: 3,
    preVote,
    transfer: false,
    lastIndex: 1,
    lastTerm: 1,
  });
  const response = (term: number, preVote: boolean, granted: boolean): VoteResponse => ({
    kind: 'vote-response',
    term,
    to: 2,
    incarnation: 3,
    preVote,
    granted,
    removedAt: 0,
  });

  it("fails if a leader ignores a later term in a member's response", () => {
    const ignores = led();
    expect(takes(ignores, 0, 1, refusal(5))).toBe(true);
    const adopts = led();
    expect(takes(adopts, 0, 1, refusal(5), adopting(adopts, 0, 5))).toBe(false);
    expect(takes(led(), 0, 1, refusal(5, 77))).toBe(false);
  });

  it('fails if a node does not adopt the term of a vote request, unless it ignores the request because it has recently heard from a leader', () => {
    const free = led();
    free.pass(2 * options.heartbeatTimeout);
    expect(takes(free, 1, 2, request(5))).toBe(true);
    const guarded = led();
    hear(guarded, 1, 0);
    expect(takes(guarded, 1, 2, request(5))).toBe(false);
    const asked = led();
    asked.pass(2 * options.heartbeatTimeout);
    expect(takes(asked, 1, 2, request(5, true))).toBe(false);
  });

  it('fails if a candidate ignores a later term in a refusal, but not in a granted pre-vote', () => {
    const standing = (): MonitorFixture => {
      const b = led();
      campaign(b, 1, []);
      return b;
    };
    expect(takes(standing(), 1, 2, response(5, true, false))).toBe(true);
    expect(takes(standing(), 1, 2, response(5, true, true))).toBe(false);
  });

  it('fails if a node hears from the leader of its term and does not follow it', () => {
    const b = led();
    const { term } = stateOf(b, 0).durable;
    expect(takes(b, 1, 0, append(term))).toBe(true);
    const follows = led();
    expect(takes(follows, 1, 0, append(term), adopting(follows, 1, term, 0))).toBe(false);
    const stays = led();
    const candidate: MemberState = {
      ...adopting(stays, 1, term, 0),
      role: { kind: 'candidate', transfer: false, granted: [1] },
    };
    expect(takes(stays, 1, 0, append(term), candidate)).toBe(true);
  });

  it('fails if a response of an earlier term changes the state', () => {
    const b = led();
    expect(takes(b, 0, 1, refusal(1), { ...stateOf(b, 0), heardAt: 5 })).toBe(true);
    expect(takes(led(), 0, 1, refusal(1))).toBe(false);
  });
});
