import { expect, it } from 'vitest';
import { SECOND } from '../../../sim/index.ts';
import { Deadlines, NodeAlarms, wakeUpScheduler } from './alarms.ts';
import { Bench, testCases } from '../testing/checker-cases.ts';

it('schedules one wake-up at a time', () => {
  const { world } = new Bench();
  const wakes: number[] = [];
  const schedule = wakeUpScheduler(
    world,
    {
      wakeAt: (at) => {
        wakes.push(at);
      },
    },
    10,
  );
  for (const now of [0, 9, 10]) {
    world.now = now;
    schedule();
  }
  expect(wakes).toEqual([10, 20]);
});

it('rings each alarm once, and never in the past', () => {
  const bench = new Bench();
  const alarms = new NodeAlarms(bench.world, bench.report);
  alarms.set(0, 0);
  alarms.setAfter(1, -5);
  alarms.setAfter(2, 5);
  expect(alarms.isSet(0)).toBe(true);
  expect(alarms.isSet(3)).toBe(false);
  const rung: string[] = [];
  bench.runUntil(9, () =>
    alarms.ring((node) => {
      rung.push(`${node} at ${bench.world.now}`);
    }),
  );
  expect(rung).toEqual(['0 at 0', '1 at 1', '2 at 6']);
});

testCases(
  'counts a deadline as missed once the node has had time to act',
  { now: 250_000, deadline: 125_000 },
  (s, bench) => {
    const deadlines = new Deadlines(bench.world, bench.report, bench.connectivity);
    const check = () => bench.report.measure('missed', Number(deadlines.isMissed(0, s.deadline)));
    check();
    bench.runUntil(SECOND, check);
  },
  [
    ['missed = 1', {}],
    ['missed = 0', { deadline: 125_001 }, { 'ctrl1.up': false }],
    [['missed = 0', 'at 499999: missed = 1'], { now: 249_999, deadline: 0 }],
  ],
);
