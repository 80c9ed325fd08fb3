import { describe, expect, it } from 'vitest';
import { MonitorFixture } from '../testing/monitor-fixture.ts';
import { context, follower, withLeaderRole, asLeader, options, preparedDisk } from '../testing/builders.ts';
import type { MemberState } from '../cluster.ts';
import { transferCoverage } from './transfers.ts';
import { SILENT, partial, testCases } from '../testing/checker-cases.ts';

const state = (b: MonitorFixture, node: number): MemberState => b.world.node(node).state as MemberState;
const hands = (
  target: number,
): { transfer: NonNullable<Extract<MemberState['role'], { kind: 'leader' }>['transfer']> } => ({
  transfer: { target, request: 5, tag: 1, announced: false },
});

/** The first of three members leads, and has started a transfer to the second. */
function begun(): MonitorFixture {
  const b = new MonitorFixture(transferCoverage(context)).startAll();
  const { term } = preparedDisk(0);
  b.step(0, asLeader(follower(0, preparedDisk(0)), [1, 1, 1], hands(1)));
  return b.note(0, { kind: 'transfer-started', term, target: 1 });
}

const seen = (b: MonitorFixture): number => b.exercised.get('transfer-interrupted') ?? 0;

describe('the coverage property transfer-interrupted', () => {
  it('is reached when the target or the leader crashes', () => {
    expect(seen(begun())).toBe(0);
    expect(seen(begun().stop(1))).toBe(1);
    expect(seen(begun().stop(0))).toBe(1);
  });

  it('is reached once if the leader and the target lose contact in at least one direction', () => {
    for (const [from, to] of [
      [0, 1],
      [1, 0],
    ] as const) {
      const b = begun();
      b.world.setOneWay(from, to, { cut: true });
      expect(seen(b.conditions().conditions().stop(1))).toBe(1);
    }
  });

  it('is not reached if another node crashes or is cut off', () => {
    const b = begun().stop(2);
    b.world.setLinks(2, { cut: true });
    expect(seen(b.conditions())).toBe(0);
  });

  it('is not reached if the target was unreachable from the start', () => {
    const b = new MonitorFixture(transferCoverage(context)).startAll();
    b.world.setLink(0, 1, { cut: true });
    b.step(0, asLeader(follower(0, preparedDisk(0)), [1, 1, 1], hands(1)));
    b.note(0, { kind: 'transfer-started', term: preparedDisk(0).term, target: 1 });
    expect(seen(b.conditions().stop(1))).toBe(0);
  });

  it('is not reached once the leader has abandoned the transfer', () => {
    const b = begun();
    expect(seen(b.step(0, withLeaderRole(state(b, 0), { transfer: null })).stop(1))).toBe(0);
  });

  it('is not reached once there is a new leader', () => {
    const b = begun().note(1, { kind: 'leadership-gained', term: preparedDisk(0).term + 1 });
    expect(seen(b.stop(0))).toBe(0);
  });

  it('is not reached if the leader crashes much later', () => {
    expect(
      seen(
        begun()
          .pass(options.electionTimeout + 1)
          .stop(0),
      ),
    ).toBe(0);
    expect(seen(begun().pass(options.electionTimeout).stop(0))).toBe(1);
  });
});

testCases(
  'counts a crash only while the transfer is in progress',
  {
    'ctrl1.state.role.transfer.target': 1,
    note: { kind: 'evicted', term: 3, target: 3 },
    notedBy: 2,
    stopped: 1,
    at: 200_000,
  },
  (s, bench) => {
    const monitor = bench.monitor(transferCoverage(s.context));
    monitor.onNote?.(0, partial({ kind: 'transfer-started', target: 1, term: 2 }));
    monitor.onNote?.(s.notedBy, partial(s.note));
    bench.world.now = s.at;
    for (const node of [2, s.stopped, s.stopped]) monitor.onStop?.(node, null);
  },
  [
    [
      'transfer-interrupted',
      {},
      { stopped: 0, 'ctrl1.state': undefined },
      { 'note.kind': 'transfer-started' },
      { note: { kind: 'leadership-gained', term: 2 } },
      { 'ctrl1.state.role.kind': 'follower', 'ctrl1.state.durable.term': 3 },
    ],
    [
      SILENT,
      { stopped: 2 },
      { isolated: [1] },
      { 'ctrl1.state': undefined, at: 200_001 },
      { 'note.kind': 'transfer-started', notedBy: 0 },
      { 'note.kind': 'leadership-gained' },
      { 'ctrl1.state.durable.term': 3 },
      { 'ctrl1.state.role.kind': 'candidate' },
      { 'ctrl1.state.role.transfer.target': 2 },
    ],
  ],
);
