import { SECOND } from '../../../sim/index.ts';
import type { Patch } from '../../testing/patch.ts';
import { LEADING, SILENT, partial, testCases } from '../testing/checker-cases.ts';
import type { Bench } from '../testing/checker-cases.ts';
import { BalancerRouting } from './balancer-routing.ts';
import { patched } from '../../testing/patch.ts';
import { leaseEndOf } from './expected-response.ts';

const SETTINGS = { inter: SECOND, fall: 1, rise: 1, mode: 'http' } as const;
const ROUTE = {
  now: SECOND,
  'context.balancer': SETTINGS,
  'context.options.clockDriftPpm': 0,
  'context.profile.clocks.driftPpm': 0,
  links: [{}, {}],
  heldUntil: [0, 0],
  health: 0,
  leaseEnd: 9 * SECOND,
};

/** Returns the checker of a balancer whose only server, ctrl1, has just got a lease. */
function routingOf(s: typeof ROUTE, bench: Bench): BalancerRouting {
  const [{ world }, routing] = [bench, bench.checker(BalancerRouting)];
  for (const [at, [from, to]] of (
    [
      [4, 0],
      [0, 4],
    ] as const
  ).entries()) {
    world.setOneWay(from, to, s.links[at] ?? {});
    world.holdUp(from, to, s.heldUntil[at] ?? 0);
  }
  world.node(4).state = partial({
    fixed: { servers: [0], settings: routing.context.balancer },
    backends: [{ health: s.health }],
    connections: [],
  });
  const quorumSentAt =
    s.leaseEnd - leaseEndOf(patched(LEADING, { 'role.quorumSentAt': 0 }), routing.context.options);
  world.node(0).state = patched(LEADING, { 'role.quorumSentAt': quorumSentAt });
  routing.onConditions();
  return routing;
}

const eitherWay = (link: object): Patch[] => [{ 'links.0': link }, { 'links.1': link }];
const UNREACHABLE = [
  { 'ctrl1.up': false },
  { 'ctrl1.paused': true },
  ...eitherWay({ cut: true }),
  ...eitherWay({ clogged: true }),
];

// A failed check, an interval and a passed check take 2.6 s, and rounding may add 2 µs.
testCases(
  'expects a server to be up only if it has certainly passed its checks',
  ROUTE,
  (s, bench) => {
    const routing = routingOf(s, bench);
    bench.world.now += 1;
    routing.onStep(0, LEADING, bench.world.state(0));
    if (s.heldUntil.every((until) => until <= s.now)) routing.onConditions();
    routing.onStep(4, undefined, bench.world.state(4));
    bench.runUntil(3_600_002);
    routing.onStep(4, undefined, bench.world.state(4));
    bench.runUntil(8 * SECOND);
  },
  [
    [
      ['at 3600002:', 'for 2600002 µs'],
      {},
      { heldUntil: [SECOND, SECOND] },
      ...eitherWay({ latency: [0, 50_000] }),
    ],
    ['up within 3900002 µs', { 'context.profile.clocks.driftPpm': 250_000 }],
    [
      SILENT,
      ...UNREACHABLE,
      ...eitherWay({ loss: 0.01 }),
      ...eitherWay({ latency: [0, 50_001] }),
      { 'heldUntil.0': SECOND + 1 },
      { 'heldUntil.1': SECOND + 1 },
      { 'context.balancer.inter': 20_000 },
      { health: 1 },
      { leaseEnd: 3_600_002 },
    ],
  ],
);

// After an interval, a check fails within 0.6 s if the node responds, and otherwise within 1 s.
testCases(
  'expects no requests to a server that has certainly failed its checks',
  { ...ROUTE, leaseEnd: 2 * SECOND, at: 3_600_003, successSentAt: 2_000_003 },
  (s, bench) => {
    const routing = routingOf(s, bench);
    bench.world.now = s.at;
    routing.onConditions();
    routing.onDeliver(0, 4, partial({ kind: 'http-response', status: 200 }), s.successSentAt);
    routing.onSend(4, 0, partial({ kind: 'read' }));
  },
  [
    ['1600002 µs ago; seen a request to a node that has been unable to for 1600003 µs', {}],
    ['2000002 µs ago; seen a request to a node that has been unable to for 3600003 µs', ...UNREACHABLE],
    [SILENT, { at: 3_600_002 }, { now: SECOND + 1 }, { successSentAt: 2_000_002 }, { 'links.0.loss': 0.01 }],
  ],
);
