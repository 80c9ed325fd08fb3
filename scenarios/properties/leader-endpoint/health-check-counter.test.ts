import { SILENT, partial, testCases } from '../testing/checker-cases.ts';
import { HealthCheckCounter } from './health-check-counter.ts';

// A check passes (p), fails (f), or gets only a response to another check (t). The server is then up (1) or down (0).
testCases(
  'counts the checks in a row',
  {
    'context.balancer': { inter: 10, rise: 2, fall: 2, mode: 'http' } as const,
    checks: 'p1 f1 p1 t1 f0 p0 f0 p0 p1 f1',
    takes: 11,
  },
  (s, bench) => {
    const counter = bench.checker(HealthCheckCounter);
    const fixed = { servers: [0], settings: s.context.balancer };
    const step = (mark: string, check: number) =>
      counter.onStep(4, undefined, partial({ fixed, backends: [{ health: 2 * Number(mark), check }] }));
    let before = '1';
    for (const [result, mark = ''] of s.checks.split(' ')) {
      counter.onSend(4, 0, partial({ kind: 'connect', tag: 7 }));
      step(before, 7);
      bench.world.now += s.takes;
      const [tag, status] = [result === 't' ? 6 : 7, result === 'f' ? 429 : 200];
      counter.onDeliver(0, 4, partial({ kind: 'http-response', tag, status }));
      step(mark, 0);
      before = mark;
    }
  },
  [
    [SILENT, {}, { checks: 'f0 p0 p1 f1' }],
    ['open after 12 µs', { takes: 12 }],
    ['Expected down; seen up after 0 passed, 1 failed', { checks: 'f1' }],
    ['Expected up; seen down after 2 passed', { checks: 'f0 p0 p0' }],
  ],
);
