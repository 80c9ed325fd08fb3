import { expect, it } from 'vitest';
import { SubsystemHistory, formatFieldChange } from './subsystem-history.ts';

/** The changes of each step. The steps are a second apart, and the node's clock runs twice as fast. */
function changesOf(subsystem: object, states: readonly unknown[]): string[] {
  const history = new SubsystemHistory(subsystem);
  const view = { events: 0, now: 0, name: () => 'a', localClock: () => 2 * view.now };
  const monitor = history.watch(view);
  return states.map((after, events) => {
    Object.assign(view, { events, now: events * 1e6 });
    monitor.onStep?.(0, states[events - 1], after);
    const { state, details } = history.changesIn(events);
    return [...state, ...details].map(formatFieldChange).join();
  });
}

it('lists changed fields, but neither initial nor removed details', () => {
  const states = [{ x: '1' }, { x: '1', y: '2' }, { y: '2' }];
  const whole = (state: unknown) => state;
  expect(changesOf({ state: whole }, [...states, undefined])).toEqual([
    'x: none → 1',
    'y: none → 2',
    'x: 1 → none',
    '',
  ]);
  expect(changesOf({ state: () => ({}), details: whole }, states)).toEqual(['', 'y: none → 2', '']);
});

it("shows a reading of a local clock in the run's time, which does not drift afterwards", () => {
  const state = ([due]: number[], time: (local: number) => string) => ({ due: time(due) });
  expect(changesOf({ state }, [[-1e6], [5e6], [5e6]])).toEqual([
    'due: none → 0:00.000',
    'due: 0:00.000 → 0:04.000',
    '',
  ]);
});
