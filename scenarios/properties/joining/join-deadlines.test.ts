import { SECOND } from '../../../sim/index.ts';
import { SILENT, partial, testCases } from '../testing/checker-cases.ts';
import type { Bench } from '../testing/checker-cases.ts';
import { JoinDeadlines } from './join-deadlines.ts';

const deadlinesOf = (bench: Bench) =>
  bench.checker(JoinDeadlines, { join: { timeout: 2 * SECOND, stepTimeout: SECOND } });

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
    deadlines.onRequest(s.node, 7, partial({ kind: 'join', node: 3 }));
    bench.connectivity.time.onStop(s.stopped);
    deadlines.onNote(0, partial({ kind: 'join-ended', join: 1, node: 3, outcome: s.logged }));
    deadlines.onRespond(
      0,
      s.id,
      partial({ kind: 'joined', outcome: { kind: 'refused', refusal: s.refusal } }),
    );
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
  {
    audit: { kind: 'join-audit', join: 7, layer: 'network', outcome: 'passed' },
    retries: [] as number[],
    ended: 6,
  },
  (s, bench) => {
    const deadlines = deadlinesOf(bench);
    deadlines.onNote(0, partial(s.audit));
    bench.world.now = SECOND;
    for (const join of s.retries)
      deadlines.onSend(0, 3, partial({ kind: 'join-check', join, layer: 'network' }));
    deadlines.onNote(0, partial({ kind: 'join-ended', join: s.ended }));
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
