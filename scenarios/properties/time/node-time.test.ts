import { expect, it } from 'vitest';
import { FakeWorld } from '../testing/fake-world.ts';
import { NodeTime } from './node-time.ts';

it.each([
  { events: 'save durable', start: 1 },
  { events: 'save durable+save durable', start: 1 },
  { events: 'save durable other', start: 3 },
  { events: 'save durable save durable', start: 3 },
  { events: 'save pause durable resume', start: 1 },
  { events: 'save pause durable resume+conditions other', start: 5 },
  { events: 'save pause durable stop other', start: 5 },
])('dates an effect after the events "$events" to the time $start', ({ events, start }) => {
  const world = new FakeWorld(1);
  const time = new NodeTime(world);
  const actions: Record<string, () => unknown> = {
    save: () => time.onSaving(0),
    durable: () => time.onDurable(0),
    pause: () => (world.node(0).paused = true),
    resume: () => (world.node(0).paused = false),
    conditions: () => time.onConditions(),
    stop: () => time.onStop(0),
  };
  for (const event of events.split(' ')) {
    world.now += 1;
    world.events += 1;
    for (const action of event.split('+')) actions[action]?.();
  }
  expect(time.stepStartOf(0)).toBe(start);
});

it.each([
  { delay: 2, firedBy: 12, timer: 'is meant for an earlier time' },
  { delay: 5, firedBy: 15, timer: 'is meant for the deadline' },
  { delay: 6, firedBy: 5, timer: 'is meant for a later time' },
])(
  'postpones the deadline 5 to $firedBy if a save of 10 µs precedes a timer that $timer',
  ({ delay, firedBy }) => {
    const world = new FakeWorld(1);
    const time = new NodeTime(world);
    time.onSaving(0);
    world.now = 10;
    time.onDurable(0);
    time.onTimerSet(0, 0, delay, delay);
    expect(time.timersFiredBy(0, 0, 5)).toBe(firedBy);
  },
);
