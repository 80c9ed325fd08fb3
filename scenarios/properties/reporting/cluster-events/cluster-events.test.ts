import { describe, expect, it } from 'vitest';
import type { ClusterEvent } from '../../../../core/controller/index.ts';
import type { Member } from '../../../../core/raft/index.ts';
import { voters, asLeader } from '../../testing/builders.ts';
import { ControllerFixture, documented } from '../../testing/controllers.ts';
import { clusterEventsFamily } from './cluster-events.ts';
import { LEADING, SILENT, partial, testCases } from '../../testing/checker-cases.ts';

type Details = Partial<Pick<ClusterEvent, 'index' | 'peers' | 'leader'>>;

/** Makes a controller emit a cluster event. */
function says(
  b: ControllerFixture,
  node: number,
  eventType: ClusterEvent['eventType'],
  more: Details = {},
): void {
  b.note(node, { kind: 'cluster-event', event: { eventType, source: node, at: 0, ...more } });
}

const peers = (...ids: readonly number[]): NonNullable<ClusterEvent['peers']> =>
  ids.map((id) => ({ id, addr: '', version: 'v2.0.0', apiAddresses: null, isPreferredLeader: false }));

const members = (...ids: readonly number[]): readonly Member[] =>
  ids.map((id) => ({ id, incarnation: id + 1, suffrage: 'voter' }));

/** Starts one controller that has reported the members on its disk. */
function fixture(): ControllerFixture {
  const b = new ControllerFixture(clusterEventsFamily(documented)).startController(0);
  says(b, 0, 'members.changed', { index: b.controller(0).raft.configuration.index, peers: peers(0, 1, 2) });
  return b;
}

/** Commits a new configuration as the next entry of the controller's log. */
function reconfigured(b: ControllerFixture, ...ids: readonly number[]): ControllerFixture {
  const { configuration, durable } = b.controller(0).raft;
  const entry = { kind: 'configuration', term: 1, members: members(...ids), removed: [] } as const;
  const log = { ...durable.log, entries: [entry], length: 1 };
  const active = { ...configuration, index: 2, members: entry.members };
  return b.raft(0, { configuration: active, durable: { ...durable, log }, commit: 2 });
}

/** Makes the controller the leader of a term. */
function elected(b: ControllerFixture, term: number): void {
  const { durable } = b.controller(0).raft;
  b.raft(0, { ...asLeader({ ...b.controller(0).raft, durable: { ...durable, term } }, []), leader: 0 });
}

describe('the property membership-events (S0.6)', () => {
  it('passes if each change has one event with its index and its members', () => {
    const b = reconfigured(fixture(), 0, 1);
    says(b, 0, 'members.changed', { index: 2, peers: peers(0, 1) });
    expect(b.end().violated).toEqual([]);
    expect(b.exercised.get('membership-events')).toBe(2);
  });

  it('fails if a change is not reported', () => {
    expect(reconfigured(fixture(), 0, 1).end().violated).toEqual(['membership-events']);
  });

  it('fails if a change is reported twice', () => {
    const b = reconfigured(fixture(), 0, 1);
    for (let i = 0; i < 2; i += 1) says(b, 0, 'members.changed', { index: 2, peers: peers(0, 1) });
    expect(b.violated).toEqual(['membership-events']);
  });

  it('fails on the wrong members, the wrong index, or an empty list (OpenZiti #2692)', () => {
    for (const wrong of [
      { index: 2, peers: peers(0, 1, 2) },
      { index: 4, peers: peers(0, 1) },
      { index: 2, peers: [] },
    ]) {
      const b = reconfigured(fixture(), 0, 1);
      says(b, 0, 'members.changed', wrong);
      expect(b.violated).toEqual(['membership-events']);
    }
  });

  it('expects no event for a step that a crash interrupted', () => {
    expect(reconfigured(fixture(), 0, 1).stop(0).end().violated).toEqual([]);
  });
});

describe('the property membership-remembered (S0.6, OpenZiti #2906, #3501)', () => {
  /** Takes a step that changes the view, so that the lists are checked. */
  function moved(b: ControllerFixture): ControllerFixture {
    const state = b.controller(0);
    if (state.view === null) throw new Error('it has not started');
    return b.release(0, { ...state, view: { ...state.view } });
  }

  /**
   * The controller reports that two members are left, restarts, and reports the given members. Its lists are
   * those at `settled`.
   */
  function back(settled: number, index: number, ...ids: readonly number[]): ControllerFixture {
    const b = reconfigured(fixture(), 0, 1).ignoring('membership-events');
    says(b, 0, 'members.changed', { index: 2, peers: peers(0, 1) });
    const state = b.controller(0);
    b.stop(0).startWith(0, { ...state, raft: { ...state.raft, commit: 1 }, settled });
    says(b, 0, 'members.changed', { index, peers: peers(...ids) });
    return moved(b).end();
  }

  it('passes if a restarted controller reports the same members as before the restart', () => {
    const b = back(2, 2, 0, 1);
    expect(b.violated).toEqual([]);
    expect(b.exercised.get('membership-remembered')).toBe(4);
  });

  it('fails if a report has older members than an earlier one', () => {
    const b = back(0, 1, 0, 1, 2);
    expect(b.violated).toEqual(['membership-remembered']);
    expect(b.violations[0]?.detail.message).toContain('reports older members');
  });

  it("fails if a controller's member lists are older than its last members.changed event", () => {
    const b = back(0, 2, 0, 1);
    expect(b.violated).toContain('membership-remembered');
    expect(b.violations.at(-1)?.detail.message).toContain('lists different members than it has reported');
  });

  it("fails if a controller's member list differs from its last members.changed event", () => {
    const b = reconfigured(fixture(), 0, 1).ignoring('membership-events');
    says(b, 0, 'members.changed', { index: 2, peers: peers(0, 1, 2) });
    expect(moved(b).end().violated).toEqual(['membership-remembered']);
  });

  it('accepts a node that knows of its removal and lists no members', () => {
    const b = fixture().ignoring('membership-events');
    b.raft(0, { durable: { ...b.controller(0).raft.durable, removed: true } });
    expect(moved(b).end().violated).toEqual([]);
    expect(b.exercised.get('membership-remembered')).toBe(2);
  });
});

describe('the property leadership-events (S0.6, OpenZiti #2684)', () => {
  it('passes if gaining and losing leadership are each reported once per term', () => {
    const b = fixture();
    elected(b, 3);
    says(b, 0, 'leadership.gained');
    b.raft(0, { role: { kind: 'follower', transfer: null } });
    says(b, 0, 'leadership.lost');
    expect(b.end().violated).toEqual([]);
    expect(b.exercised.get('leadership-events')).toBe(2);
  });

  it('fails if gaining leadership is reported twice in one term', () => {
    const b = fixture();
    elected(b, 3);
    says(b, 0, 'leadership.gained');
    says(b, 0, 'leadership.gained');
    expect(b.violated).toContain('leadership-events');
  });

  it('fails if a change of leadership is not reported', () => {
    const b = fixture();
    elected(b, 3);
    expect(b.end().violated).toEqual(['leadership-events']);
  });
});

const MEMBERS_EVENT = { eventType: 'members.changed', index: 1, peers: voters(3).toReversed() };
const GAINED_EVENT = { eventType: 'leadership.gained' };

testCases(
  "matches the events after a leader's start with the expected ones",
  { 'ctrl1.state': { raft: LEADING, settled: 0 }, events: [GAINED_EVENT, MEMBERS_EVENT], delay: 0 },
  (s, bench) => {
    const monitor = bench.monitor(clusterEventsFamily(s.context));
    monitor.onStep?.(0, undefined, s.ctrl1.state, null);
    for (const event of s.events) {
      monitor.onNote?.(0, partial({ kind: 'cluster-event', event }));
      bench.world.events += s.delay;
    }
    bench.world.node(0).state = undefined;
    monitor.onEnd?.();
  },
  [
    [SILENT, {}, { 'events.2': { eventType: 'state.has_leader', leader: 0 } }],
    [
      [
        'Expected members.changed at 1: 0 1 2; seen members.changed at',
        'membership-events: ctrl1 does not report',
      ],
      { 'events.1.index': 2 },
      { 'events.1.peers': [] },
    ],
    [
      ['0 1 2, leadership.gained; seen leadership.lost [', 'leadership-events: ctrl1 does not report'],
      { 'events.0.eventType': 'leadership.lost' },
    ],
    [['does not report', 'Expected no event'], { delay: 1 }],
    [['Expected no event', 'again in term 2'], { 'events.2': GAINED_EVENT }],
    [
      ['Expected members.changed at 1: 0 1 2; seen members.changed at 0: 0 1 2', 'Expected no event'],
      { 'events.2': { ...MEMBERS_EVENT, index: 0 } },
    ],
  ],
);
