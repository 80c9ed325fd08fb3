import { describe, expect, it } from 'vitest';
import type { Fault } from '../../../../sim/index.ts';
import { patched } from '../../../testing/patch.ts';
import type { Patch } from '../../../testing/patch.ts';
import type { MemberState } from '../../cluster.ts';
import { Connectivity } from '../../tracking/connectivity.ts';
import {
  configure,
  context,
  follower,
  asLeader,
  preparedDisk,
  voters,
  withEntries,
} from '../../testing/builders.ts';
import { FakeWorld } from '../../testing/fake-world.ts';
import { StatusTruth } from './truth.ts';

const COUNT = 5;
/** A lease in these tests is slightly shorter than this time. */
const LEASE = context.options.leaderLeaseTimeout;

/** Five running, fully connected members, and their true statuses. */
class Stand {
  readonly world = new FakeWorld(COUNT);
  readonly wakes: number[] = [];
  readonly truth = new StatusTruth(context, this.world, { wakeAt: (at) => void this.wakes.push(at) });

  constructor() {
    for (let node = 0; node < COUNT; node += 1) {
      this.world.node(node).up = true;
      this.world.node(node).starts = 1;
      this.world.node(node).state = this.member(node);
    }
    this.truth.refresh();
  }

  member(node: number): MemberState {
    return follower(node, preparedDisk(node, COUNT));
  }

  /** Makes the node a leader whose heartbeat of the given time a quorum has acknowledged. */
  lead(node: number, quorumSentAt = this.world.now): this {
    this.world.node(node).state = asLeader(this.member(node), [], { quorumSentAt });
    this.truth.updateLease(node);
    return this.settle();
  }

  /** Refreshes the true statuses, as the monitor does after each change of the conditions. */
  settle(): this {
    this.world.conditionVersion += 1;
    this.truth.refresh();
    return this;
  }

  fault(fault: Fault, ended: boolean): void {
    Connectivity.of(context, this.world).onFault(fault, ended);
    this.truth.onFault(fault, ended);
  }

  cut(from: number, to: number): this {
    this.world.setOneWay(from, to, { cut: true });
    return this.settle();
  }

  online(a: number, b: number): boolean | undefined {
    return this.truth.of(a, b)?.online;
  }

  reference(a: number, b: number): number | undefined {
    return this.truth.of(a, b)?.reference;
  }
}

describe("the reference node, whose links decide the true statuses in an observer's list,", () => {
  it('is the observer itself if there is no leader', () => {
    const stand = new Stand().cut(0, 1);
    expect(stand.reference(0, 1)).toBe(0);
    expect(stand.online(0, 1)).toBe(false);
    expect(stand.online(1, 0)).toBe(false);
    expect(stand.reference(2, 1)).toBe(2);
    expect(stand.online(2, 1)).toBe(true);
    expect(stand.online(2, 0)).toBe(true);
  });

  it('is a leader that is connected to the observer, so a broken link between two followers makes neither offline', () => {
    const stand = new Stand().lead(4).cut(0, 1).cut(1, 0);
    expect(stand.reference(0, 1)).toBe(4);
    expect(stand.online(0, 1)).toBe(true);
    expect(stand.online(1, 0)).toBe(true);
  });

  it('determines that a node is offline even if the observer can reach that node', () => {
    const stand = new Stand().lead(4).cut(4, 1);
    expect(stand.online(0, 1)).toBe(false);
    expect(stand.online(4, 1)).toBe(false);
  });

  it('is the observer itself if its link to the leader works in only one direction', () => {
    for (const [from, to] of [
      [0, 4],
      [4, 0],
    ] as const) {
      const stand = new Stand().lead(4).cut(from, to).cut(0, 1);
      expect(stand.reference(0, 1)).toBe(0);
      expect(stand.online(0, 1)).toBe(false);
      expect(stand.online(0, 4)).toBe(false);
    }
  });

  it('is never a leader whose lease has expired or has not started', () => {
    for (const quorumSentAt of [-1, 0]) {
      const stand = new Stand();
      stand.world.now = LEASE;
      expect(stand.lead(4, quorumSentAt).reference(0, 1)).toBe(0);
      expect(stand.lead(4, LEASE).reference(0, 1)).toBe(4);
    }
  });

  it('changes at the precomputed time when a lease ends', () => {
    const stand = new Stand().lead(4);
    const end = stand.truth.leaseEnd(4);
    expect(end).toBeGreaterThan(0);
    expect(end).toBeLessThanOrEqual(LEASE);
    stand.world.now = end - 1;
    expect(stand.settle().reference(0, 1)).toBe(4);
    stand.world.now = end;
    expect(stand.settle().reference(0, 1)).toBe(0);
  });

  it('counts as the leader for status records only while it is connected to a majority', () => {
    const stand = new Stand().lead(4);
    expect(stand.truth.leader).toEqual({ node: 4, since: 0 });
    stand.world.now = 10;
    stand.cut(4, 0).cut(4, 1);
    expect(stand.truth.leader).toEqual({ node: 4, since: 0 });
    stand.cut(2, 4);
    expect(stand.truth.leader).toEqual({ node: -1, since: 10 });
  });

  it('has no majority if a voter that it needs has lost its disk', () => {
    const stand = new Stand().lead(4).cut(4, 0).cut(4, 1);
    expect(stand.truth.leader.node).toBe(4);
    const member = stand.member(2);
    const durable = { ...member.durable, incarnation: member.durable.incarnation + 90 };
    stand.world.node(2).state = { ...member, durable };
    expect(stand.settle().truth.leader.node).toBe(-1);
  });
});

describe('the true status', () => {
  it('is online for a running node, and offline for one that is down or paused', () => {
    const stand = new Stand();
    stand.world.node(1).up = false;
    stand.world.node(2).paused = true;
    stand.settle();
    expect(stand.online(0, 0)).toBe(true);
    expect(stand.online(0, 1)).toBe(false);
    expect(stand.online(0, 2)).toBe(false);
    expect(stand.online(0, 3)).toBe(true);
  });

  it('is undefined if the observer is down or paused', () => {
    const stand = new Stand();
    stand.world.node(0).paused = true;
    stand.world.node(1).state = undefined;
    stand.settle();
    expect(stand.online(0, 3)).toBeUndefined();
    expect(stand.online(1, 3)).toBeUndefined();
  });

  it('is undefined if a link is clogged, slower than the profile, or loses more than 5 %', () => {
    for (const change of [{ clogged: true }, { latency: [0, 5_001] as const }, { loss: 0.051 }]) {
      const stand = new Stand();
      stand.world.setOneWay(1, 0, change);
      stand.settle();
      expect(stand.online(0, 1)).toBeUndefined();
      expect(stand.online(1, 0)).toBeUndefined();
      expect(stand.online(0, 2)).toBe(true);
    }
    const stand = new Stand();
    stand.world.setLink(0, 1, { loss: 0.05 });
    expect(stand.settle().online(0, 1)).toBe(true);
  });

  it('is undefined while the link to the leader is degraded', () => {
    const stand = new Stand().lead(4);
    stand.world.setOneWay(0, 4, { clogged: true });
    expect(stand.settle().online(0, 1)).toBeUndefined();
  });

  it('is offline if one direction is cut, even if the other is only degraded', () => {
    const stand = new Stand();
    stand.world.setOneWay(0, 1, { clogged: true });
    expect(stand.cut(1, 0).online(0, 1)).toBe(false);
  });

  it('is undefined if a clock is beyond the drift bound or a disk is slow', () => {
    const stand = new Stand();
    stand.world.node(1).ppm = context.options.clockDriftPpm + 1;
    stand.world.node(2).ppm = -context.options.clockDriftPpm;
    const slow = { kind: 'diskSlow', node: 'ctrl4', latency: [0, 1], for: 1 } as const;
    stand.fault(slow, false);
    stand.settle();
    expect([1, 2, 3].map((node) => stand.online(0, node))).toEqual([undefined, true, undefined]);
    stand.fault(slow, true);
    expect(stand.settle().online(0, 3)).toBe(true);
  });
});

describe('the members whose status is checked', () => {
  it("come from the observer's committed configuration, not from an uncommitted one in its log", () => {
    const stand = new Stand();
    const [first, ...rest] = voters(COUNT);
    if (first === undefined) throw new Error('no voters');
    const image = withEntries(preparedDisk(1, COUNT), configure(1, rest));
    stand.world.node(1).state = follower(1, image);
    expect(stand.settle().online(1, 0)).toBe(true);
    stand.world.node(1).state = { ...follower(1, image), commit: 2 };
    expect(stand.settle().online(1, 0)).toBeUndefined();
    expect(stand.online(2, 0)).toBe(true);
  });

  it('are identified by incarnation, so a node with a new disk is not the old member', () => {
    const stand = new Stand();
    stand.world.node(1).state = follower(1, { ...preparedDisk(1, COUNT), incarnation: 77 });
    stand.settle();
    expect(stand.online(0, 1)).toBe(false);
    expect(stand.online(1, 0)).toBeUndefined();
  });

  it('exclude, without a leader, a subject that does not know yet that the observer is a member', () => {
    const stand = new Stand();
    const [, ...rest] = voters(COUNT);
    stand.world.node(1).state = follower(1, withEntries(preparedDisk(1, COUNT), configure(1, rest)));
    stand.settle();
    expect(stand.online(0, 1)).toBeUndefined();
    expect(stand.online(2, 1)).toBe(true);
    expect(stand.lead(4).online(0, 1)).toBe(true);
  });

  it('exclude an observer or subject that knows that it was removed', () => {
    const stand = new Stand();
    stand.world.node(1).state = follower(1, { ...preparedDisk(1, COUNT), removed: true });
    stand.settle();
    expect(stand.online(0, 1)).toBeUndefined();
    expect(stand.online(1, 0)).toBeUndefined();
  });
});

describe('the period for which a true status counts as unchanged', () => {
  it('lasts while the links, nodes and leader that determine the status are constant', () => {
    const stand = new Stand();
    stand.world.now = 50;
    expect(stand.truth.refresh()).toBe(false);
    expect(stand.truth.of(0, 1)?.since).toBe(0);
  });

  it('restarts when any of those changes, even if the status stays the same', () => {
    const stand = new Stand();
    // The link between two followers is not an input under a leader, and a paused node is offline anyway.
    const changes: (readonly [since: number, change: () => void])[] = [
      [10, () => void stand.lead(4)],
      [10, () => void stand.cut(0, 1)],
      [30, () => void stand.cut(1, 4)],
      [40, () => void (stand.world.node(1).paused = true)],
      [40, () => void (stand.world.node(1).up = false)],
      [60, () => void (stand.world.node(0).starts += 1)],
    ];
    for (const [index, [since, change]] of changes.entries()) {
      stand.world.now = 10 * (index + 1);
      change();
      stand.settle();
      expect(stand.truth.of(0, 1)?.since).toBe(since);
    }
  });

  it('is not restarted by changes that concern only other pairs', () => {
    const stand = new Stand();
    stand.world.now = 10;
    stand.cut(2, 3);
    expect(stand.truth.of(0, 1)?.since).toBe(0);
    expect(stand.truth.of(2, 3)?.since).toBe(10);
  });
});

describe('a step that runs after a link has changed but before the monitors are notified', () => {
  it('does not keep the monitor from noticing the link change', () => {
    const stand = new Stand().cut(0, 1);
    stand.world.setOneWay(0, 1, {});
    stand.truth.refresh();
    expect(stand.settle().online(0, 1)).toBe(true);
  });
});

describe('a change of membership', () => {
  const renewed = (id: number): Patch => ({ [`configuration.members.${id}.incarnation`]: 77 });
  const newDisk = { 'durable.incarnation': 77 };

  it.each<[string, Record<number, Patch>, boolean | undefined]>([
    ['the subject has a new disk', { 1: newDisk }, false],
    ['the subject has rejoined', { 0: renewed(1), 1: newDisk, 4: renewed(1) }, true],
    ['the observer has rejoined', { 0: { ...renewed(0), ...newDisk }, 4: renewed(0) }, true],
    ['only the leader knows the new observer', { 0: newDisk, 4: renewed(0) }, undefined],
    ['only the leader knows the new subject', { 4: renewed(1) }, undefined],
    ['the leader has replaced the observer', { 4: renewed(0) }, undefined],
    ['the new subject is not committed', { 0: { ...renewed(1), 'configuration.index': 2 } }, undefined],
  ])('restarts the period of a status if %s', (_, changes, online) => {
    const { world, truth } = new Stand().lead(4);
    world.now = 10;
    for (const [id, node] of world.nodes.entries()) node.state = patched(node.state, changes[id] ?? {});
    expect(truth.refresh()).toBe(true);
    expect(truth.of(0, 1)).toEqual({ online, reference: 4, since: 10 });
  });

  it('leaves no majority to a leader that reaches a learner and half of the voters', () => {
    const stand = new Stand().lead(0).cut(0, 1).cut(0, 2);
    expect(stand.truth.leader.node).toBe(0);
    expect(stand.reference(3, 4)).toBe(0);
    stand.world.node(0).state = patched(stand.world.state(0), {
      'configuration.members.3.suffrage': 'learner',
    });
    expect(stand.settle().truth.leader.node).toBe(-1);
  });
});

it('restarts the period of a status when the link to an unreachable leader has changed later', () => {
  const stand = new Stand();
  stand.world.now = 10;
  stand.cut(1, 0).world.now = 20;
  expect(stand.lead(0).truth.of(1, 2)).toEqual({ online: true, reference: 1, since: 10 });
  expect(stand.truth.refresh()).toBe(false);
});

it('starts the period of a status only when delayed messages can arrive in time', () => {
  const stand = new Stand();
  stand.world.holdUp(0, 4, 100 + context.profile.network.latency[1]);
  const { truth } = stand.lead(4);
  expect(truth.of(0, 1)?.since).toBe(100);
  expect(truth.of(1, 0)?.since).toBe(100);
  expect(truth.of(1, 2)?.since).toBe(0);
});

it('wakes at the end of a new or shortened lease, and follows a renewed one from there', () => {
  const stand = new Stand();
  const { world, truth, wakes } = stand;
  const { lease } = stand.member(0).fixed;
  const acknowledge = (quorumSentAt: number): boolean => {
    world.node(0).state = asLeader(stand.member(0), [], { quorumSentAt });
    return truth.onRoleChange(0);
  };
  expect([-1, 20, 20, 10, 30].map(acknowledge)).toEqual([false, true, false, false, false]);
  expect(wakes).toEqual([lease + 20, lease + 10]);
  world.now = lease + 20;
  expect(truth.wake()).toBe(false);
  world.now = lease + 30;
  expect({
    atEndOfLease: truth.wake(),
    afterExpiredLease: acknowledge(30),
    withoutLease: acknowledge(-1),
  }).toEqual({ atEndOfLease: true, afterExpiredLease: false, withoutLease: false });
  expect(wakes.slice(2)).toEqual([lease + 30]);
});
