import { patched } from '../../testing/patch.ts';
import { LEADING, SILENT, partial, testCases } from '../testing/checker-cases.ts';
import { FailoverTimer } from './failover.ts';

const committing = patched(LEADING, { commit: 3, 'role.quorumSentAt': 0 });

// The old leader commits at 10 ms and takes a step at 60 ms. The new one commits at 100 ms, and is marked up at 200 ms.
testCases(
  "measures a failover from the old leader's last chance to commit",
  {
    now: 10_000,
    'context.options.heartbeatInterval': 50_000,
    old: committing,
    next: patched(committing, { 'durable.term': 3 }),
    successor: 1,
    stopped: 2,
    balancer: 4,
  },
  (s, bench) => {
    const [{ world }, timer] = [bench, bench.checker(FailoverTimer)];
    timer.balancer = s.balancer;
    timer.onStep(0, undefined, committing);
    world.now = 60_000;
    timer.onStep(0, undefined, s.old);
    world.now = 100_000;
    if (s.old.role.kind !== 'leader') timer.onStop(0);
    timer.onStep(s.successor, undefined, s.next);
    timer.onStop(s.stopped);
    for (const health of [0, 1, 2]) {
      world.node(4).state = partial({
        fixed: { servers: [s.successor], settings: { rise: 1 } },
        backends: [{ health }],
      });
      timer.onStep(4, undefined, world.state(4));
      world.now += 100_000;
    }
  },
  [
    [
      ['failoverMs = 90;', 'loadBalancerFailoverMs = 190;', 'balancerSwitchMs = 190;'],
      {},
      { successor: 0 },
      { 'old.role.kind': 'follower', 'context.options.heartbeatInterval': 49_999 },
    ],
    [
      ['failoverMs = 40;', 'loadBalancerFailoverMs = 140;', 'balancerSwitchMs = 140;'],
      { 'old.role.kind': 'follower' },
      { 'old.role.quorumSentAt': 1 },
    ],
    [['failoverMs = 100;', 'loadBalancerFailoverMs = 200;', 'balancerSwitchMs = 200;'], { now: 0 }],
    ['failoverMs = 90;', { stopped: 1 }, { balancer: -1 }],
    [SILENT, { 'next.commit': 2 }, { 'next.durable.term': 2 }],
  ],
);

testCases(
  'measures a failover that the end of the run cuts short as an open interval',
  { now: 10_000, stopped: 0, balancer: -1 },
  (s, { world, report }) => {
    const measureOpen = (name: string, soFar: number): void => report.measure(`open ${name}`, soFar);
    const timer = new FailoverTimer(s.context, world, { ...report, measureOpen });
    timer.balancer = s.balancer;
    timer.onStep(0, undefined, committing);
    timer.onStop(s.stopped);
    world.now = 100_000;
    timer.onEnd();
  },
  [
    ['open failoverMs = 90;', {}],
    [
      ['open failoverMs = 90;', 'open loadBalancerFailoverMs = 90;', 'open balancerSwitchMs = 90;'],
      { balancer: 4 },
    ],
    [SILENT, { stopped: 1 }],
  ],
);
