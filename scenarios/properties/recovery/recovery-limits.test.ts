import { SECOND } from '../../../sim/index.ts';
import { patched } from '../../testing/patch.ts';
import type { Patch } from '../../testing/patch.ts';
import { asLeader, follower, preparedDisk } from '../testing/builders.ts';
import { SILENT, partial, testCases } from '../testing/checker-cases.ts';
import { recovery } from './recovery.ts';

const ALONE = patched(asLeader(follower(0, preparedDisk(0, 1)), [0]), { 'role.quorumSentAt': 99 * SECOND });
const leaderless = { 'steps.0.state.role.kind': 'follower' };
const reelected = { 'steps.1': { at: 5_100_000, state: patched(ALONE, { 'durable.term': 2 }) } };
const balancer = (health: number): Patch => ({
  ...leaderless,
  balancer: { fixed: { settings: { inter: SECOND, rise: 1 } }, backends: [{ health: 0 }, { health }] },
});

// The faults end at 1 s, a leader is due 4.1 s later, and settling may take twice 940 ms. The only voter has no lease at first.
testCases(
  'measures the recovery, and judges it if the run is long enough',
  {
    now: SECOND,
    'ctrl1.state': patched(ALONE, { 'role.quorumSentAt': -1 }),
    'ctrl2.state': undefined,
    'ctrl3.state': undefined,
    'ctrl4.up': false,
    steps: [{ at: 1_250_000, state: ALONE, transfers: false }],
    endAt: 6_980_000,
    transferTerm: 0,
    heldUntil: 0,
    balancer: undefined,
  },
  (s, bench) => {
    const { world } = bench;
    world.recoveryFrom = s.now;
    world.node(4).state = s.balancer;
    const monitor = bench.monitor(recovery(s.context));
    world.node(3).up = true;
    world.holdUp(0, 3, s.heldUntil);
    for (const each of [bench.connectivity, monitor]) each.onConditions?.();
    for (const { at, state, transfers } of s.steps) {
      bench.runUntil(at);
      world.node(0).state = state;
      if (transfers) monitor.onSend?.(0, 1, partial({ kind: 'timeout-now', term: s.transferTerm }));
    }
    bench.runUntil(s.endAt);
    monitor.onEnd?.();
  },
  [
    [
      'recoveryMs = 300;',
      {},
      { ...reelected, 'steps.1.transfers': true },
      { ...reelected, 'steps.0.transfers': true, transferTerm: 1 },
      { heldUntil: 1_005_001, endAt: 6_980_001 },
    ],
    ['recoveryMs = 4100;', { ...reelected, 'steps.1.at': 5_099_999 }],
    ['recoveryMs = 5100;', { ...reelected, 'context.profile.network.loss': 0.01 }],
    ['seen the term has grown from 1 to 2', reelected, { ...reelected, 'steps.0.transfers': true }],
    [
      '5980000 µs after the last fault. Expected a settled cluster, and clients that are served; seen there is no leader [',
      leaderless,
      balancer(1),
    ],
    ['considers all servers down', balancer(0)],
    [
      SILENT,
      { endAt: 6_979_999 },
      { heldUntil: 1_005_001 },
      { 'ctrl1.paused': true },
      { 'context.profile.network.loss': 0.5 },
    ],
  ],
);
