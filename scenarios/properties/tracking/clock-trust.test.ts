import { expect, it } from 'vitest';
import { ClockTrust } from './clock-trust.ts';
import { context } from '../testing/builders.ts';
import { FakeWorld } from '../testing/fake-world.ts';

/** Expects the problem until two heartbeat timeouts after the time 100, and no longer. */
function expectProblem(world: FakeWorld, problem: string | null): void {
  const trust = ClockTrust.of(context, world);
  world.now = 400_099;
  expect(trust.isTrusted).toBe(problem === null);
  expect(trust.problem).toEqual(problem);
  world.now += 1;
  expect(trust.isTrusted).toBe(true);
  expect(trust.problem).toBeNull();
}

it.each([
  [0, 500, null],
  [0, -500, null],
  [1, 900, null],
  [0, 501, 'fast'],
  [0, -501, 'slow'],
])('distrusts only members beyond the drift bound: node %i at %i ppm', (node, ppm, speed) => {
  const world = new FakeWorld(1, 1);
  for (const drift of [ppm, 0]) {
    world.now += 50;
    world.node(node).ppm = drift;
    ClockTrust.of(context, world).onConditions();
  }
  expectProblem(
    world,
    speed && `the clock of ctrl1 runs 501 ppm too ${speed}, and clockDriftBound is 500 ppm`,
  );
});

it.each([true, false])('distrusts a paused node only if its clock has stopped: %s', (hasStopped) => {
  const world = new FakeWorld(1);
  const trust = ClockTrust.of(context, world);
  if (hasStopped) trust.onFault({ kind: 'pause', node: 'ctrl1', for: 10, clock: 'stopped' }, false);
  for (const length of [100, 20]) trust.onFault({ kind: 'pause', node: 'ctrl1', for: length }, false);
  expectProblem(world, hasStopped ? 'the clock of ctrl1 stopped' : null);
});
