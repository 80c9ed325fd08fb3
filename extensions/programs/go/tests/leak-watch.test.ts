import { expect, it } from 'vitest';
import { SECOND } from '../../../../sim/index.ts';
import { LeakWatch } from './leak-watch.ts';

const HOUR = 3600 * SECOND;

/** Watches one goroutine. `stateAt` says what is special about it at a time after the tests, or null if it has ended. */
function resultOf(stateAt: (now: number) => object | null, { hasTimers = true, pointsPerRound = 0 } = {}) {
  const watch = new LeakWatch((id) => id > 5);
  let [now, points] = [0, 0];
  for (let round = watch.next({ goroutines: [], hasTimers }, 0); round > 0;) {
    [now, points] = [now + round, points + pointsPerRound];
    const state = stateAt(now);
    const goroutine = { id: 6, reason: 'chan send', own: {}, isLeaked: false, waited: now, ...state };
    round = watch.next({ goroutines: state === null ? [] : [goroutine], hasTimers }, points);
  }
  return watch.leaked.length > 0 ? 'leaked' : watch.undecided.length > 0 ? 'undecided' : 'fine';
}

it.each([
  ['that the collector has marked', () => ({ isLeaked: true }), 'leaked'],
  ['that no timer ever wakes', () => ({}), 'leaked'],
  ['that blocks a second after the tests', (now) => ({ waited: now - SECOND }), 'leaked'],
  ['that a timer ends after a day', (now) => (now < 24 * HOUR ? {} : null), 'fine'],
  ['that a timer wakes each hour', (now) => ({ waited: now % HOUR }), 'fine'],
  ['that listens', () => ({ reason: 'IO wait' }), 'fine'],
  ['from before the tests', () => ({ id: 5 }), 'fine'],
  ['of the standard library', () => ({ own: null }), 'fine'],
])('decides on a goroutine %s', (_, stateAt, expected) => {
  expect(resultOf(stateAt)).toBe(expected);
});

it('does not wait if nothing is left to wake a goroutine', () => {
  expect(resultOf((now) => (now > 5 * SECOND ? null : {}), { hasTimers: false })).toBe('leaked');
});

it('leaves a blocked goroutine undecided if another one spins', () => {
  expect(resultOf(() => ({}), { pointsPerRound: 1e7 })).toBe('undecided');
});
