import { expect, it } from 'vitest';
import { manualWorld } from '../../testing/manual-world.ts';
import { deliveryOfRequests } from './delivery.ts';

it.each([
  [-1, 1],
  [0, 0],
])('counts a request from the origin %i only if that is the plan', (origin, times) => {
  const { view, report, exercised } = manualWorld();
  deliveryOfRequests.monitor(view, report, new Set()).onRequest?.(1, 1, '', origin, 0);
  expect(exercised).toHaveLength(times);
});
