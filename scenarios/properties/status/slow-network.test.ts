import { describe, expect, it } from 'vitest';
import { BEAT } from '../../../core/controller/index.ts';
import type { LeaderView } from '../../../core/controller/index.ts';
import type { ClusterContext } from '../cluster.ts';
import type { ControllerFixture } from '../testing/controllers.ts';
import {
  SECOND,
  startedControllers,
  heartbeat,
  connectedControllers,
  records,
  withNetwork,
  reportOf,
} from './testing/status-fixture.ts';
import type { Patch } from '../../testing/patch.ts';
import { context } from '../testing/builders.ts';
import { LEADING, SILENT, partial, testCases } from '../testing/checker-cases.ts';
import type { Bench } from '../testing/checker-cases.ts';
import { SlowNetwork } from './slow-network.ts';
import { patched } from '../../testing/patch.ts';

describe('the property nobody-offline-when-slow', () => {
  const slow = withNetwork({ latency: [500_000, 1_500_000] });
  const warm = (of: ClusterContext = slow): ControllerFixture => {
    const fixture = startedControllers(of, 'dynamic-threshold', 'active-sync', 'newest-word', 'status-audit');
    for (let node = 0; node < 3; node += 1) fixture.world.setLinks(node, { latency: [500_000, 1_500_000] });
    fixture.conditions().setAllOnline();
    for (let turn = 0; turn < 32; turn += 1) {
      for (let a = 0; a < 3; a += 1) {
        fixture.status(a, {}, { kind: 'timer', timer: BEAT });
        for (let b = 0; b < 3; b += 1) {
          if (a !== b) fixture.deliver(b, a, heartbeat(b, a, { echo: 0, latest: 0, held: 0 }));
        }
      }
    }
    return fixture;
  };

  it('passes if all controllers are online, and is exercised from 10 s after every average delay has enough samples', () => {
    const fixture = warm().pass(10 * SECOND - 1);
    fixture.setOnline(0, 1, true).end();
    expect(fixture.exercised.get('nobody-offline-when-slow')).toBeUndefined();
    fixture.pass(1).setOnline(0, 1, true).end();
    expect(fixture.violated).toEqual([]);
    expect(fixture.exercised.get('nobody-offline-when-slow')).toBe(1);
  });

  it('fails if a controller sees, lists or records another as offline', () => {
    const view: LeaderView = { term: 1, online: [true, false, true] };
    const turns: readonly ((fixture: ControllerFixture) => ControllerFixture)[] = [
      (fixture) => fixture.setOnline(0, 1, false),
      (fixture) => fixture.status(0, { leaderReport: reportOf(2, view) }),
      (fixture) => fixture.applyRecords(0, records(true, false)),
    ];
    for (const turn of turns) {
      expect(turn(warm().pass(10 * SECOND)).violated).toEqual(['nobody-offline-when-slow']);
    }
  });

  it('requires a correct record under a real leader, but not while a follower only believes in one', () => {
    const recordsOffline = (fixture: ControllerFixture): readonly string[] => {
      for (let second = 0; second < 12; second += 1) fixture.pass(SECOND).setOnline(0, 1, true);
      return fixture.applyRecords(0, records(true, false)).violated;
    };
    expect(recordsOffline(warm().makeLeader(2))).toContain('nobody-offline-when-slow');
    expect(recordsOffline(warm().raft(0, { leader: 2 }))).not.toContain('nobody-offline-when-slow');
  });

  it('is not checked while a node is down, a link is broken, or an average delay has too few samples', () => {
    const down = warm()
      .pass(10 * SECOND)
      .stop(2)
      .setOnline(0, 2, false);
    const cut = warm().pass(10 * SECOND);
    cut.world.setOneWay(1, 2, { cut: true });
    cut.conditions().setOnline(0, 1, false);
    const cold = warm();
    cold
      .stop(2)
      .startController(2)
      .pass(20 * SECOND)
      .setOnline(0, 1, false);
    expect(down.violated).toEqual([]);
    expect(cut.violated).toEqual([]);
    expect(cold.violated).toEqual([]);
  });

  it('applies to slow networks, but not to lossy or extremely slow ones', () => {
    for (const of of [
      withNetwork({ latency: [0, 1_500_001] }),
      withNetwork({ latency: [500_000, 1_500_000], loss: 0.01 }),
    ]) {
      const fixture = warm(of)
        .pass(20 * SECOND)
        .setOnline(0, 1, false)
        .end();
      expect(fixture.violated).toEqual([]);
      expect(fixture.exercised.get('nobody-offline-when-slow')).toBeUndefined();
    }
  });
});

describe('the property nobody-offline-when-calm', () => {
  const calm = (of?: ClusterContext): ControllerFixture => connectedControllers(of).pass(10 * SECOND - 1);

  it('passes if all controllers are online, and counts checks from 10 s after all nodes are running', () => {
    const fixture = calm().status(0, {}, { kind: 'timer', timer: BEAT });
    fixture.end();
    expect(fixture.exercised.get('nobody-offline-when-calm')).toBeUndefined();
    fixture.pass(1).setOnline(0, 1, true).end();
    expect(fixture.violated).toEqual([]);
    expect(fixture.exercised.get('nobody-offline-when-calm')).toBe(3);
  });

  it('fails if a controller sees or lists another as offline, even briefly', () => {
    const view: LeaderView = { term: 1, online: [true, false, true] };
    const sees = calm().pass(1).setOnline(0, 1, false).setOnline(0, 1, true);
    const lists_ = calm()
      .pass(1)
      .status(0, { leaderReport: reportOf(2, view) })
      .status(0, { leaderReport: null });
    expect(sees.violated).toContain('nobody-offline-when-calm');
    expect(lists_.violated).toContain('nobody-offline-when-calm');
  });

  it('is not checked while a node is down, or if the network is lossy or slow', () => {
    const down = calm().pass(1).stop(2).setOnline(0, 1, false);
    const lossy = calm(withNetwork({ loss: 0.01 }))
      .pass(1)
      .setOnline(0, 1, false);
    const slow = calm(withNetwork({ latency: [50_000, 300_000] }))
      .pass(1)
      .setOnline(0, 1, false);
    for (const fixture of [down, lossy, slow])
      expect(fixture.violated).not.toContain('nobody-offline-when-calm');
  });

  it('waits until delayed messages on an ordered link have arrived, and then for 10 s', () => {
    const heldUp = (): ControllerFixture => {
      const fixture = connectedControllers();
      fixture.world.setOneWay(1, 0, { latency: [0, 20 * SECOND] });
      fixture.conditions();
      fixture.world.holdUp(1, 0, fixture.world.now + 15 * SECOND);
      fixture.world.setOneWay(1, 0, { latency: [50_000, 200_000] });
      // With a reachable leader, the true status does not depend on that link.
      return fixture.conditions().makeLeader(2);
    };
    const before = heldUp()
      .passAsLeader(2, 24 * SECOND)
      .setOnline(0, 1, false);
    expect(before.violated).not.toContain('nobody-offline-when-calm');
    const after = heldUp()
      .passAsLeader(2, 25 * SECOND)
      .setOnline(0, 1, false);
    expect(after.violated).toContain('nobody-offline-when-calm');
  });
});

const LATENCY = 'context.profile.network.latency.1';
const STATUS = 'ctrl2.state.status';
const NETWORK = {
  context,
  'ctrl1.state': { raft: LEADING },
  'ctrl2.state': {
    raft: patched(LEADING, { 'fixed.self': 1 }),
    status: { view: null, leaderReport: null, peers: [{ online: true }, undefined, {}] },
  },
  'context.profile.disk.latency.1': 10_000,
  heartbeat: { baseTimeout: 2_000_000, interval: 250_000, dynamicAdjustment: true },
  truth: { rule: 2, since: 0 },
  warmPairs: 12,
  heldUntil: 0,
  loss: 0,
};
const UNHEALTHY = [
  { 'context.profile.network.loss': 0.01 },
  { 'context.profile.network.bandwidth': 1 },
  { 'context.profile.disk.latency.1': 10_001 },
  { 'ctrl4.up': false },
  { 'ctrl4.paused': true },
  { 'ctrl4.ppm': 501 },
  { isolated: [3] },
  { loss: 0.01 },
  { 'ctrl2.state': undefined },
];
const seenOnline = { [`${STATUS}.peers.2.online`]: true };
const reportedAs = (online: boolean): Patch => ({
  [`${STATUS}.leaderReport.view.online`]: [true, true, online],
  [`${STATUS}.leaderReport.endsAt`]: [1, 1, 1],
});

/** Checks what ctrl2 knows of ctrl3 twice a second, until the first violation. */
function poll(s: typeof NETWORK, bench: Bench): void {
  const { world, lines } = bench;
  const truth = {
    expected: (_: number, id: number) => (id === 2 ? s.truth : undefined),
  };
  const network = bench.checker(SlowNetwork, { heartbeat: s.heartbeat });
  network.rows = truth;
  network.threshold.warmPairs = s.warmPairs;
  world.holdUp(2, 3, s.heldUntil);
  world.setOneWay(2, 3, { ...world.link(2, 3), loss: s.loss });
  for (; world.now < 25_000_000 && lines.length === 0; world.now += 500_000) {
    network.onConditions();
    network.onDeliver(0, 1, partial({ kind: 'heartbeat', to: 9 }));
    network.checkPeriodically(1);
  }
}

testCases('applies nobody-offline-when-slow within its limits', { ...NETWORK, [LATENCY]: 200_001 }, poll, [
  [
    'at 10000000: nobody-offline-when-slow',
    {},
    { [LATENCY]: 1_500_000 },
    reportedAs(true),
    { ...seenOnline, ...reportedAs(false) },
    { ...seenOnline, 'ctrl2.state.raft.replica.machine.status.2.online': false },
  ],
  ['at 11000000:', { heldUntil: 200_002 }],
  [
    SILENT,
    ...UNHEALTHY,
    seenOnline,
    { [LATENCY]: 1_500_001 },
    { warmPairs: 11 },
    { 'heartbeat.baseTimeout': 1_999_999 },
    { 'heartbeat.interval': 250_001 },
    { 'heartbeat.dynamicAdjustment': false },
    {
      ...seenOnline,
      'ctrl2.state.raft.replica.machine.status.2.online': false,
      'ctrl1.state.raft.role.kind': 'follower',
    },
  ],
]);

// Two intervals, a round trip, four saves and the drift take 990 ms.
testCases('applies nobody-offline-when-calm within its limits', { ...NETWORK, [LATENCY]: 200_000 }, poll, [
  ['at 10000000: nobody-offline-when-calm', {}, { 'heartbeat.baseTimeout': 990_001 }, reportedAs(true)],
  ['seen online, listed offline [2]', { ...seenOnline, ...reportedAs(false) }],
  ['at 11000000:', { heldUntil: 200_001 }, { 'truth.since': 1 }],
  [SILENT, ...UNHEALTHY, seenOnline, { 'heartbeat.baseTimeout': 990_000 }, { 'truth.rule': 1 }],
]);
