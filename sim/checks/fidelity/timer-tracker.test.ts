import { expect, it } from 'vitest';
import { TimerTracker } from './timer-tracker.ts';

/** Returns a tracker whose timer 0 is due from 110 to 120 µs. */
function tracker(): TimerTracker {
  const timers = new TimerTracker();
  expect(timers.onSet(0, 100, 10, 20, false)).toBeNull();
  return timers;
}

it.each([
  [109, true, 'A timer fired too early.', undefined],
  [110, false, undefined, undefined],
  [122, false, undefined, undefined],
  [123, false, 'A timer fired too late.', 'A timer never fired.'],
  [123, true, undefined, undefined],
])(
  'checks a timer that fires or is restarted at %i µs (unblocked: %s)',
  (local, waited, fired, restarted) => {
    expect(tracker().onFire(0, local, waited)?.message).toBe(fired);
    expect(tracker().onSet(0, local, 1, 1, waited)?.message).toBe(restarted);
  },
);

it('expects nothing from a timer that has fired or was cleared', () => {
  const [fired, cleared, stopped] = [tracker(), tracker(), tracker()];
  fired.onFire(0, 110, false);
  cleared.onClear(0);
  stopped.clearAll();
  for (const timers of [fired, cleared, stopped]) {
    expect(timers.onFire(0, 115, false)?.message).toBe('A timer fired that was not set.');
    expect(timers.onSet(0, 500, 1, 1, false)).toBeNull();
  }
});
