import { SECOND } from '../../../sim/index.ts';
import { SILENT, partial, testCases } from '../testing/checker-cases.ts';
import type { Bench } from '../testing/checker-cases.ts';
import { JoinDeadlines } from './join-deadlines.ts';

const deadlinesOf = ({ world, report, connectivity }: Bench) =>
  new JoinDeadlines(world, report, connectivity, { timeout: 2 * SECOND, stepTimeout: SECOND });

testCases(
  'requires a timely response that explains a refusal',
  {
    node: 0,
    id: 7,
    stopped: 1,
    logged: 'TIMEOUT',
    refusal: { code: 'TIMEOUT', found: 'x', remedy: 'Do y.' },
  },
  (s, bench) => {
    const deadlines = deadlinesOf(bench);
    deadlines.onRequest(s.node, 7, 3);
    bench.connectivity.time.onStop(s.stopped);
    deadlines.onJoinEnd(0, partial({ join: 1, node: 3, outcome: s.logged }));
    deadlines.onResponse(0, s.id, partial({ outcome: { kind: 'refused', refusal: s.refusal } }));
    bench.runUntil(9 * SECOND);
  },
  [
    [SILENT, {}, { stopped: 0, id: 8 }, { node: 4, id: 8 }],
    ['at 2000002: join-bounded', { id: 8 }],
    ['no log line [', { logged: 'NO_LEADER' }],
    ["hint 'Do y.' [", { 'refusal.found': '' }],
    ["hint 'Do y' [", { 'refusal.remedy': 'Do y' }],
  ],
);

testCases(
  'gives each step before the binding a deadline, which a retry keeps',
  { audit: { join: 7, layer: 'network', outcome: 'passed' }, retries: [] as number[], ended: 6 },
  (s, bench) => {
    const deadlines = deadlinesOf(bench);
    deadlines.onAudit(0, partial(s.audit));
    bench.world.now = SECOND;
    for (const join of s.retries) deadlines.onCheckSent(0, partial({ join, layer: 'network' }));
    deadlines.onJoinEnd(0, partial({ join: s.ended }));
    bench.runUntil(9 * SECOND);
  },
  [
    ['at 1000002: join-bounded: ctrl1 is still in the state step', {}, { retries: [7] }],
    ['at 2000002:', { retries: [8] }],
    [
      SILENT,
      { ended: 7 },
      { 'audit.outcome': 'TIMEOUT' },
      { 'audit.layer': 'entry' },
      { 'audit.layer': 'binding' },
    ],
  ],
);
