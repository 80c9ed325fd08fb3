import { expect, it } from 'vitest';
import { MILLISECOND, MINUTE } from '../../../../sim/index.ts';
import { LateTimers } from './late-timers.ts';
import { TrackedTest } from './test-tracker.ts';

const TIMEOUT = 10 * MINUTE;

const testIn = (state: TrackedTest['state']) => Object.assign(new TrackedTest(state), { state });

/** Runs a test to its timeout beside a ticker of 1 ms, each of whose ticks wakes goroutines of these owners. */
function ticksBeside(owners: readonly ('running' | 'paused' | 'passed' | 'none')[]) {
  const tests = {
    running: testIn('running'),
    paused: testIn('paused'),
    passed: testIn('passed'),
    none: undefined,
  };
  const timers = new LateTimers(TIMEOUT);
  let [now, ticks] = [0, 0];
  for (; now < TIMEOUT; ticks += 1) {
    for (const owner of owners) timers.goroutineRuns(tests[owner], now);
    now += Math.max(MILLISECOND, timers.minDelay([tests.running], now));
  }
  return { ticks, now, isAffected: timers.affected.has(tests.running) };
}

it('skips most ticks of a finished test while the running one is blocked, and ends at the timeout', () => {
  const { ticks, ...rest } = ticksBeside(['passed']);

  expect(ticks).toBeLessThan(11_000);
  expect(rest).toEqual({ now: TIMEOUT, isAffected: true });
});

it.each([[['passed', 'running']], [['paused']], [['none']]] as const)(
  'delays no timer if each tick wakes goroutines of %j',
  (owners) => {
    expect(ticksBeside(owners)).toEqual({ ticks: 600_000, now: TIMEOUT, isAffected: false });
  },
);
