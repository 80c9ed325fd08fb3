import { describe, expect, it } from 'vitest';
import type { KeyValue } from '../../../core/key-value/index.ts';
import type { Replicated } from '../../../core/controller/index.ts';
import type { Leader, RaftMessage } from '../../../core/raft/index.ts';
import { leaderReturnsWithin } from '../bounds.ts';
import type { ClusterContext } from '../cluster.ts';
import { MonitorFixture } from '../testing/monitor-fixture.ts';
import {
  configure,
  context,
  withLeaderRole,
  inTerm,
  noop,
  preparedDisk,
  profile,
  voters,
  withImage,
} from '../testing/builders.ts';
import {
  adopt,
  append,
  commit,
  elect,
  entriesOf,
  hear,
  renew,
  campaign,
  stateOf,
  write,
} from '../testing/election.ts';
import { leadership } from './leadership.ts';

const fixture = (members = 3, of: ClusterContext = context): MonitorFixture =>
  new MonitorFixture(leadership(of), 7)
    .ignoring('leader-steps-down')
    .ignoring('leader-forgotten')
    .startAll(members);
const FOLLOWER = { kind: 'follower', transfer: null } as const;

describe('the property leader-returns', () => {
  const within = leaderReturnsWithin(context);
  const served = (b: MonitorFixture): void => {
    elect(b, 0, [1]);
    for (const node of [1, 2]) {
      write(b, node, ...entriesOf(b, 0));
      hear(b, node, 0);
    }
    commit(b, 0, 2);
    renew(b, 0);
  };

  it('fails if a connected majority still has no leader after its time limit', () => {
    const b = fixture();
    b.pass(within + 1);
    expect(b.violated).toEqual(['leader-returns']);
  });

  it('passes if a leader is elected, commits, and is known to all members', () => {
    const b = fixture();
    served(b);
    b.pass(within + 1).end();
    expect(b.violated).toEqual([]);
    expect(b.exercised.get('leader-returns')).toBe(1);
    expect(b.measured.get('leaderReturnsMs')).toEqual([400]);
  });

  it('does not count a leader that has no lease, has not committed, or is not known', () => {
    for (const lacking of ['lease', 'commit', 'known']) {
      const b = fixture();
      elect(b, 0, [1]);
      for (const node of [1, 2]) write(b, node, ...entriesOf(b, 0));
      for (const node of lacking === 'known' ? [1] : [1, 2]) hear(b, node, 0);
      if (lacking !== 'commit') commit(b, 0, 2);
      if (lacking !== 'lease') renew(b, 0);
      b.pass(within + 1);
      expect(b.violated).toEqual(['leader-returns']);
    }
  });

  it('extends its time limit while a leader replicates entries of earlier terms, but only while it makes progress', () => {
    const behind = (...matches: readonly number[]): readonly string[] => {
      const b = fixture();
      elect(b, 0, [1]);
      write(b, 0, ...Array.from({ length: 299 }, () => noop(stateOf(b, 0).durable.term)));
      for (const match of matches) {
        const state = stateOf(b, 0);
        const { progress } = state.role as Leader<Replicated>;
        const known = progress.map((peer) => (peer === undefined ? undefined : { ...peer, match }));
        b.step(0, withLeaderRole(state, { firstIndex: 300, progress: known }));
        for (let passed = 0; passed < within; passed += 100_000) {
          renew(b, 0);
          b.pass(100_000);
        }
      }
      return b.violated.filter((id) => id === 'leader-returns');
    };
    expect(behind(20, 100, 200)).toEqual([]);
    expect(behind(20, 100, 100)).toEqual(['leader-returns']);
    // A single entry takes far less time than the whole bound.
    expect(behind(299, 299)).toEqual(['leader-returns']);
    // The majority now has every entry, but the leader still commits nothing.
    expect(behind(300)).toEqual(['leader-returns']);
  });

  it('restarts its time limit at every change of a link, a clock or a node', () => {
    const b = fixture();
    b.pass(within - 1)
      .conditions()
      .pass(within - 1);
    expect(b.violated).toEqual([]);
    b.pass(2);
    expect(b.violated).toEqual(['leader-returns']);
  });

  it('starts its time limit only when delayed messages no longer hold up an ordered link', () => {
    const longest = profile.network.latency[1];
    const b = fixture();
    b.world.setLink(0, 1, { latency: [1_000, 900_000] });
    b.conditions();
    b.world.setLink(0, 1, {});
    b.world.setLink(1, 2, { cut: true });
    b.world.setLink(0, 2, { cut: true });
    b.world.holdUp(1, 0, b.world.now + 700_000);
    b.conditions().pass(700_000 - longest + within - 1);
    expect(b.violated).toEqual([]);
    b.pass(2);
    expect(b.violated).toEqual(['leader-returns']);
  });

  it('applies only if the members of a majority can all reach each other', () => {
    const chain = fixture();
    chain.world.setLink(0, 1, { cut: true });
    chain.world.setLink(1, 2, { loss: 0.2 });
    chain.world.setLink(0, 2, { clogged: true });
    chain
      .conditions()
      .pass(2 * within)
      .end();
    expect(chain.violated).toEqual([]);
    expect(chain.exercised.has('leader-returns')).toBe(false);
    const pair = fixture();
    pair.world.setLink(0, 1, { cut: true });
    pair.world.setLink(1, 2, { cut: true });
    pair.conditions().pass(2 * within);
    expect(pair.violated).toEqual(['leader-returns']);
  });

  it('applies only if every configuration that may be in force has a connected majority', () => {
    const b = fixture();
    for (const node of [0, 1, 2]) write(b, node, configure(1, voters(7)));
    b.pass(2 * within);
    expect(b.violated).toEqual([]);
  });

  describe('with two of four voters down and a change to three voters', () => {
    const smaller = configure(1, voters(3));
    const half = (): MonitorFixture => fixture(4).stop(2).stop(3);

    it('expects no election while the member that knows of the change has the older log', () => {
      expect(half().pass(within + 1).violated).toEqual([]);
      const b = half();
      write(b, 0, smaller);
      write(b, 1, noop(2));
      expect(b.pass(within + 1).violated).toEqual([]);
    });

    it('expects an election if one member can win it, although the other has not heard of the change', () => {
      const b = half();
      write(b, 0, smaller);
      expect(b.pass(within + 1).violated).toEqual(['leader-returns']);
    });
  });

  it('is not checked if the election timeout is too short for the round trips', () => {
    const slow: ClusterContext = {
      ...context,
      profile: { ...profile, network: { ...profile.network, latency: [1_000, 100_000] } },
    };
    const b = fixture(3, slow);
    b.pass(100 * leaderReturnsWithin(slow)).end();
    expect(b.violated).toEqual([]);
  });
});

describe('the property leader-stays', () => {
  const settled = (): MonitorFixture => {
    const b = fixture();
    elect(b, 0, [1]);
    hear(b, 1, 0);
    renew(b, 0, 1);
    b.pass(2_000_000);
    return b;
  };
  const fall = (b: MonitorFixture, term: number): void => {
    const state = stateOf(b, 0);
    b.step(0, { ...withImage(state, inTerm(state.durable, term)), role: FOLLOWER, leader: -1 });
  };

  it('fails if a leader steps down without any fault', () => {
    const b = settled();
    fall(b, 2);
    expect(b.violated).toContain('leader-stays');
  });

  it('fails if a candidate without a majority of pre-votes deposes the leader', () => {
    const b = settled();
    const state = stateOf(b, 2);
    const image = inTerm(state.durable, 9, 2);
    b.step(2, { ...withImage(state, image), role: { kind: 'candidate', transfer: false, granted: [2] } });
    fall(b, 9);
    expect(b.violated).toContain('leader-stays');
  });

  it('allows a candidate that won its pre-vote or received TimeoutNow to depose the leader', () => {
    const b = settled();
    adopt(b, 2, 2);
    campaign(b, 2, [1]);
    fall(b, 3);
    expect(b.end().violated).toEqual([]);
    expect(b.exercised.get('leader-stays')).toBeGreaterThan(0);
  });

  it('allows a leader to step down during or shortly after a fault', () => {
    const cut = settled();
    cut.world.setLink(0, 1, { cut: true });
    cut.world.setLink(0, 2, { cut: true });
    cut.conditions().pass(1_000_000);
    fall(cut, 2);
    const recent = settled();
    recent.world.setLink(0, 1, { loss: 0.01 });
    recent.world.setLink(0, 2, { loss: 0.01 });
    recent.conditions();
    recent.world.setLink(0, 1, {});
    recent.world.setLink(0, 2, {});
    recent.conditions().pass(100_000);
    fall(recent, 2);
    expect(cut.violated).toEqual([]);
    expect(recent.violated).toEqual([]);
  });

  it('allows a leader to step down only as long as delayed messages hold up an ordered link', () => {
    const longest = profile.network.latency[1];
    const recovering = (): MonitorFixture => {
      const b = settled();
      b.world.setLink(0, 2, { cut: true });
      b.world.setLink(0, 1, { latency: [1_000, 900_000] });
      b.conditions();
      b.world.setLink(0, 1, {});
      b.world.holdUp(1, 0, b.world.now + 700_000);
      return b.conditions();
    };
    const { heartbeatInterval, heartbeatTimeout, leaderLeaseTimeout } = context.options;
    const settling = leaderLeaseTimeout + 2 * heartbeatTimeout + 2 * heartbeatInterval + 2 * 2 * longest;
    const held = recovering().pass(700_000 - longest + settling - 1);
    fall(held, 2);
    expect(held.violated).toEqual([]);
    const clear = recovering().pass(700_000 - longest + settling);
    // No node campaigned in that term, which alone would be a violation: the leader steps down by itself.
    clear.step(0, { ...stateOf(clear, 0), role: FOLLOWER, leader: -1 });
    expect(clear.violated).toContain('leader-stays');
  });

  describe('with a backlog of saves', () => {
    const { heartbeatInterval, heartbeatTimeout, leaderLeaseTimeout } = context.options;
    const transit = profile.network.latency[1];
    const settling = leaderLeaseTimeout + 2 * heartbeatTimeout + 2 * heartbeatInterval + 4 * transit;
    /** 0.9 × 200 ms − 2 × 50 ms − 2 × 5 ms − 1 ms, for three waits. */
    const patience = 69_000 / 3;
    const heartbeat: RaftMessage<KeyValue> = {
      kind: 'append',
      term: 2,
      to: 2,
      round: 1,
      sentAt: 0,
      prevIndex: 1,
      prevTerm: 1,
      entries: [],
      commit: 1,
    };
    const waits = (b: MonitorFixture, from: number, to: number, by = patience + 1): MonitorFixture =>
      b.deliver(from, to, heartbeat, transit + by);

    it('allows a leader to step down while its messages wait behind saves for longer than the lease allows', () => {
      for (const answers of [false, true]) {
        const late = (by: number, since: number): string[] => {
          const b = settled();
          for (const peer of [1, 2]) waits(b, answers ? peer : 0, answers ? 0 : peer, by);
          b.pass(since);
          fall(b, 2);
          return b.violated;
        };
        const remembered = leaderLeaseTimeout + 2 * heartbeatInterval;
        expect(late(patience + 1, 0)).toEqual([]);
        expect(late(patience + 1, remembered)).toEqual([]);
        expect(late(patience + 1, remembered + 1)).toEqual(['leader-stays']);
        expect(late(patience, 0)).toEqual(['leader-stays']);
      }
    });

    it('requires a leader to stay if a majority has no backlog', () => {
      const b = settled();
      fall(waits(b, 0, 1), 2);
      expect(b.violated).toEqual(['leader-stays']);
    });

    it('fails if a leader steps down because it promoted a member whose messages wait behind saves', () => {
      const promoted = (before: number): string[] => {
        const b = fixture().ignoring('lease-covered').start(3, preparedDisk(3));
        elect(b, 0, [1]);
        renew(b, 0, 1);
        b.pass(2_000_000);
        const state = stateOf(b, 0);
        b.step(0, withImage(state, { ...state.durable, log: append(state, configure(2, voters(4))) }));
        b.pass(before);
        // One voter lags, so the leader depends on the other voter and the new one.
        fall(waits(waits(b, 0, 1), 0, 3), 2);
        return b.violated;
      };
      expect(promoted(settling - 1)).toEqual(['leader-stays']);
      expect(promoted(settling)).toEqual([]);
    });
  });

  it('allows a leader to transfer leadership or to be demoted', () => {
    const handed = settled();
    handed.step(0, withLeaderRole(stateOf(handed, 0), { leaseForfeited: true }));
    fall(handed, 2);
    const demoted = settled();
    const members = voters(3).map((m) => (m.id === 0 ? { ...m, suffrage: 'learner' as const } : m));
    const state = stateOf(demoted, 0);
    demoted.step(0, withImage(state, { ...state.durable, log: append(state, configure(2, members)) }));
    fall(demoted, 2);
    expect(handed.violated).toEqual([]);
    expect(demoted.violated).toEqual([]);
  });
});

describe('the property leader-steps-down', () => {
  const { heartbeatInterval, leaderLeaseTimeout } = context.options;
  const patience = leaderLeaseTimeout + heartbeatInterval;
  const elected = (): MonitorFixture => {
    const b = new MonitorFixture(leadership(context)).ignoring('leader-forgotten').startAll();
    elect(b, 0, [1]);
    // The leader has no lease, so lease-covered is not checked.
    return b.step(0, withLeaderRole(stateOf(b, 0), { leaseForfeited: true }));
  };

  const hears = (b: MonitorFixture): MonitorFixture =>
    b.step(0, withLeaderRole(stateOf(b, 0), { quorumSentAt: b.world.localClock(0) }));
  const late = (b: MonitorFixture): boolean => b.violated.includes('leader-steps-down');

  it('fails if a leader still leads after the heartbeat at which it must step down', () => {
    const b = elected();
    b.pass(patience + 1);
    expect(late(b)).toBe(false);
    b.pass(2);
    expect(late(b)).toBe(true);
  });

  it('measures the timeout from the sending of the last heartbeat that a quorum acknowledged', () => {
    const b = elected();
    b.pass(patience - 1);
    hears(b);
    b.pass(patience + 1);
    expect(late(b)).toBe(false);
    b.pass(2);
    expect(late(b)).toBe(true);
  });

  it('passes if the leader steps down in time or stops', () => {
    const gone = elected();
    gone.pass(patience).stop(0).pass(patience);
    expect(late(gone)).toBe(false);
    const b = elected();
    b.pass(patience);
    b.step(0, { ...stateOf(b, 0), role: FOLLOWER, leader: -1 });
    b.pass(patience).end();
    expect(late(b)).toBe(false);
    expect(b.exercised.get('leader-steps-down')).toBe(1);
  });

  it('exempts a leader only while it is paused or waits for its disk', () => {
    const b = elected();
    b.world.node(0).paused = true;
    b.pass(3 * patience);
    b.world.node(0).paused = false;
    b.world.node(0).savingSince = b.world.now;
    b.pass(3 * patience);
    expect(late(b)).toBe(false);
    b.world.node(0).savingSince = -1;
    b.conditions().pass(0);
    expect(late(b)).toBe(true);
  });

  it('allows one more heartbeat interval if a configuration change makes the quorum contact older', () => {
    const b = elected();
    b.pass(patience - 1);
    hears(b);
    b.pass(2);
    b.step(0, withLeaderRole(stateOf(b, 0), { quorumSentAt: -1 }));
    b.pass(heartbeatInterval);
    expect(late(b)).toBe(false);
    b.pass(patience);
    expect(late(b)).toBe(true);
  });
});
