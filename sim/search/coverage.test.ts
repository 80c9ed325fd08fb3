import { expect, it } from 'vitest';
import { manualWorld } from '../testing/manual-world.ts';
import { CoverageSet, missedBy } from './coverage.ts';
import { subjectOf } from './testing/small-space.ts';

it('collects single words from new states, sorted', () => {
  const set = new CoverageSet(subjectOf([{ timers: ['z', 'y'] }]));
  const { view, report } = manualWorld();
  const monitor = set.watch(view, report);
  for (const state of ['up', 'two words', null, true, 'same', { role: 'Idle', id: 'n1' }])
    monitor.onStep?.(0, 'same', state, null);
  for (const kind of ['pong', 'ping']) monitor.onSend?.(0, 0, { kind });
  for (const timer of [0, 1, 2]) set.addTimer(0, timer);
  expect(set.coverage).toEqual({
    labels: ['role: Idle', 'up'],
    messages: ['ping', 'pong'],
    timers: ['y', 'z'],
  });
  expect(
    missedBy(
      { labels: ['up'], messages: ['ping'], timers: ['b'] },
      set.coverage,
      subjectOf([{ timers: ['c', 'b', 'a'] }]),
    ),
  ).toEqual({ labels: ['role: Idle'], messages: ['pong'], timers: ['a', 'c'] });
});

it('ignores empty labels, and nodes that are down', () => {
  const set = new CoverageSet(subjectOf([], { label: (state = 'down') => state as string }));
  for (const state of ['', 1, undefined, 'term 12']) set.addState(state);
  expect(set.coverage.labels).toEqual(['term N']);
});
