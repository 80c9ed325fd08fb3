import { expect } from 'vitest';
import { SILENT, partial, testCases } from '../testing/checker-cases.ts';
import { HealthCheckCounter } from './health-check-counter.ts';

// A check passes (p), fails (f), or gets only a response to another check (t). The server is then up (1) or down (0).
testCases(
  'counts the checks in a row',
  {
    settings: { inter: 10, rise: 2, fall: 2, mode: 'http' } as const,
    checks: 'p1 f1 p1 t1 f0 p0 f0 p0 p1 f1',
    takes: 11,
  },
  (s, { world, report }) => {
    const counter = new HealthCheckCounter(world, report, 4, s.settings);
    const step = (mark: string, check: number) =>
      counter.onStep(
        partial({
          fixed: { servers: [0], settings: s.settings },
          backends: [{ health: 2 * Number(mark), check }],
        }),
      );
    let before = '1';
    for (const [result, mark = ''] of s.checks.split(' ')) {
      counter.onCheckSent(0, partial({ tag: 7 }));
      expect(step(before, 7)).toEqual([]);
      world.now += s.takes;
      counter.onResponse(0, result === 't' ? 6 : 7, result !== 'f');
      expect(step(mark, 0)).toEqual(mark < before ? [0] : []);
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
