import { expect, it } from 'vitest';
import { Bench } from '../../testing/checker-cases.ts';

// A digit sets the time; s starts a save, d makes it durable, and r completes the step.
it.each([
  ['1s2d', 1],
  ['1s2ds3d', 1],
  ['1s2drs3d', 2],
  ['1s2s3d', 2],
  ['1s2d3', 3],
  ['1s2dr', 2],
])('dates the step after %s at %d', (events, expected) => {
  const {
    world,
    checkers: { stepClock },
  } = new Bench();
  for (const event of events) {
    if (event === 's') stepClock.onSaving(0);
    else if (event === 'd') stepClock.onDurable(0);
    else if (event === 'r') stepClock.onRelease(0);
    else world.now = Number(event);
  }
  expect(stepClock.of(0)).toBe(expected);
});
