import { describe, expect, it } from 'vitest';
import type { Member } from '../../cluster.ts';
import { DEFAULTS } from '../../../input/file/defaults.ts';
import { ControllerFixture, documented } from '../../testing/controllers.ts';
import { eviction } from './eviction.ts';

const SECOND = 1_000_000;
const TIMER = { kind: 'timer', timer: 0 } as const;

/** Starts controllers that evict after ten seconds of silence (or never), with the first as leader. */
class Cluster extends ControllerFixture {
  constructor(count = 5, minimumVoters = 3, after: number | null = 10 * SECOND) {
    const controller = { ...DEFAULTS.controller, eviction: { after, minimumVoters } };
    super(eviction({ ...documented, controller }), count);
    this.startControllers().makeLeader(0);
  }

  /** Lets time pass while the leader keeps its lease and hears from all but the given nodes every second. */
  hearing(micros: number, ...silent: readonly number[]): this {
    for (let left = micros; left > 0; left -= SECOND) {
      this.pass(Math.min(left, SECOND));
      this.renewLease(0);
      for (const { id } of this.members()) {
        if (id !== 0 && !silent.includes(id)) this.says(id);
      }
    }
    return this;
  }

  /** Delivers an arbitrary message from a node to the leader. */
  says(node: number): this {
    return this.deliver(node, 0, { kind: 'timeout-now', term: 0, to: 0 });
  }

  members(): readonly Member[] {
    return this.controller(0).raft.configuration.members;
  }

  /** Makes the leader append a new configuration. */
  sets(members: readonly Member[]): this {
    const state = this.controller(0);
    const { configuration, commit } = state.raft;
    const next = { ...configuration, index: configuration.index + 1, members };
    const raft = { ...state.raft, configuration: next, commit: Math.max(commit, next.index) };
    this.timer(0);
    return this.release(0, { ...state, raft }, TIMER);
  }

  evicts(node: number): this {
    return this.sets(this.members().filter(({ id }) => id !== node));
  }

  /** Sends an operator's request for the removal of a node to a member. */
  wanted(node: number): this {
    this.request(1, { kind: 'operate', tag: 1, wish: { verb: 'remove', node } });
    return this;
  }
}

describe('the property eviction-keeps-quorum (S0.4)', () => {
  it('passes if the leader has heard nothing from the member for the eviction time', () => {
    const b = new Cluster()
      .hearing(15 * SECOND, 4)
      .evicts(4)
      .end();
    expect(b.violated).toEqual([]);
    expect(b.exercised.get('eviction-keeps-quorum')).toBe(1);
    expect(b.exercised.get('evicts')).toBe(1);
  });

  it('fails if the leader has just received any message from the member', () => {
    expect(
      new Cluster()
        .hearing(15 * SECOND, 4)
        .says(4)
        .evicts(4).violated,
    ).toEqual(['eviction-keeps-quorum']);
    expect(new Cluster().hearing(15 * SECOND).evicts(4).violated).toEqual(['eviction-keeps-quorum']);
  });

  it('does not count a message from a node with a new disk as one from the old member', () => {
    const b = new Cluster()
      .hearing(5 * SECOND)
      .stop(4)
      .pass(1)
      .start(4);
    b.pass(1);
    expect(b.hearing(12 * SECOND).evicts(4).violated).toEqual([]);
  });

  it('fails if the leader has no lease', () => {
    const b = new Cluster().hearing(11 * SECOND, 4).pass(4 * SECOND);
    expect(b.evicts(4).violated).toEqual(['eviction-keeps-quorum']);
  });

  it('fails if fewer voters than the minimum remain', () => {
    const b = new Cluster(3).hearing(15 * SECOND, 2);
    expect(b.evicts(2).violated).toEqual(['eviction-keeps-quorum']);
  });

  it('fails on more than ⌊(voters − 1)/2⌋ evictions within one eviction time, but not if they are spread out', () => {
    const b = new Cluster(5, 1)
      .hearing(15 * SECOND, 2, 3, 4)
      .evicts(4)
      .hearing(SECOND, 2, 3)
      .evicts(3);
    expect(b.violated).toEqual([]);
    expect(b.hearing(SECOND, 2).evicts(2).violated).toEqual(['eviction-keeps-quorum']);
    const spread = new Cluster(5, 1)
      .hearing(15 * SECOND, 2, 3, 4)
      .evicts(4)
      .hearing(SECOND, 2, 3)
      .evicts(3);
    expect(
      spread
        .ignoring('evicts')
        .hearing(20 * SECOND, 2)
        .evicts(2).violated,
    ).toEqual([]);
  });

  it('fails if the evicted member has only just joined', () => {
    const b = new Cluster(5)
      .hearing(15 * SECOND, 4)
      .evicts(4)
      .hearing(SECOND);
    const again: Member = { id: 4, incarnation: 99, suffrage: 'voter' };
    b.sets([...b.members(), again]).hearing(SECOND, 4);
    expect(b.evicts(4).violated).toEqual(['eviction-keeps-quorum']);
  });
});

describe('the property evicts (S0.4)', () => {
  it('fails if the leader does not evict a silent member, but not before the deadline', () => {
    const b = new Cluster().conditions();
    expect(b.hearing(14 * SECOND, 4).violated).toEqual([]);
    expect(b.hearing(4 * SECOND, 4).violated).toEqual(['evicts']);
  });

  it('expects no eviction if the minimum number of voters or the limit on evictions forbids it, or the leader hears from all members', () => {
    expect(new Cluster(3).conditions().hearing(60 * SECOND, 2).violated).toEqual([]);
    expect(new Cluster(2, 1).conditions().hearing(60 * SECOND, 1).violated).toEqual([]);
    expect(new Cluster().conditions().hearing(60 * SECOND).violated).toEqual([]);
  });

  it('measures the silence from the time when the member joined, even if it has never sent a message', () => {
    const b = new Cluster().conditions().hearing(30 * SECOND);
    b.sets([...b.members(), { id: 5, incarnation: 95, suffrage: 'learner' }]);
    expect(b.hearing(14 * SECOND, 5).violated).toEqual([]);
    expect(b.hearing(4 * SECOND, 5).violated).toEqual(['evicts']);
  });

  it('measures the silence from the start of the current lease', () => {
    const b = new Cluster()
      .conditions()
      .hearing(9 * SECOND, 4)
      .pass(4 * SECOND);
    expect(b.hearing(14 * SECOND, 4).violated).toEqual([]);
    expect(b.hearing(4 * SECOND, 4).violated).toEqual(['evicts']);
  });
});

describe('the property removed-for-a-reason (S0.3, S0.4)', () => {
  it('passes for a removal that an operator requested, and for a change of suffrage', () => {
    const b = new Cluster(5, 3, null).wanted(4).evicts(4);
    b.sets(b.members().map((each) => (each.id === 3 ? { ...each, suffrage: 'learner' as const } : each)));
    expect(b.end().violated).toEqual([]);
    expect(b.exercised.get('removed-for-a-reason')).toBe(2);
  });

  it('fails on a removal without a request, such as one during a change of suffrage', () => {
    expect(new Cluster(5, 3, null).evicts(4).violated).toEqual(['removed-for-a-reason']);
  });

  it('does not accept a completed request as the reason for an eviction', () => {
    const b = new Cluster(5, 3, null);
    const request = b.request(1, { kind: 'operate', tag: 1, wish: { verb: 'remove', node: 4 } });
    b.evicts(4);
    expect(b.violated).toEqual([]);
    b.respond(1, request, {
      kind: 'operated',
      tag: 1,
      outcome: { kind: 'done', index: 2, unchanged: false },
    });
    b.sets([...b.members(), { id: 4, incarnation: 94, suffrage: 'voter' }]).evicts(4);
    expect(b.violated).toEqual(['removed-for-a-reason']);
  });
});

describe('the property replacement-without-downtime (S0.8)', () => {
  /** Replaces all three members, with the given time without a lease. */
  function replaced(gap: number): Cluster {
    const b = new Cluster(3, 3, null)
      .conditions()
      .hearing(60 * SECOND)
      .pass(gap);
    for (const node of [0, 1, 2]) b.wanted(node);
    b.renewLease(0);
    b.sets(b.members().map(({ id }) => ({ id, incarnation: 90 + id, suffrage: 'voter' as const })));
    return b;
  }

  it('allows a short time without a leader, and reports the share of the time with one', () => {
    const b = replaced(4 * SECOND).end();
    expect(b.violated).toEqual([]);
    expect(b.exercised.get('replacement-without-downtime')).toBe(1);
    expect(b.shared.get('leadershipShare')?.n).toBe(64_000);
  });

  it('fails if there was no leader for too long, unless other faults occurred', () => {
    expect(replaced(10 * SECOND).end().violated).toEqual(['replacement-without-downtime']);
    const isolated = replaced(10 * SECOND).fault({ kind: 'isolate', node: 'ctrl1' });
    expect(isolated.end().violated).toEqual([]);
  });
});
