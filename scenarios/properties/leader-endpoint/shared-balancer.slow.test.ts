import { expect, it } from 'vitest';
import { testExcuse } from '../../../sim/testing/test-excuse.ts';
import { runControllers } from '../../testing/run-controllers.ts';
import { TWO_CLUSTERS } from './shared-balancer.ts';

const STRAY_INIT =
  '{ at: 19s, isolate: ctrl4, for: 3s }, { at: 20s, start: ctrl4 }, { at: 21s, init: ctrl4 }';

/** The isolation of ctrl1 makes it a leader without a lease for a moment. */
const scenario = (first: string): string => `cluster: { nodes: 3, spares: 1 }
balancer: { profile: standard, check: http, mode: http, inter: 100ms }
workload: { clients: 0 }
duration: 45s
faults: [{ at: 15s, transfer: { to: ctrl1 } }, ${first}, { at: 35s, isolate: ctrl1, for: 8s }]`;

testExcuse(TWO_CLUSTERS, {
  alone: () => runControllers(scenario(STRAY_INIT), 'endpoint-exact'),
  withBug: () => runControllers(scenario(STRAY_INIT), 'endpoint-exact', 'endpoint-without-lease'),
});

it('successive leaders of one cluster are not taken for two clusters', async () => {
  const { properties } = await runControllers(scenario('{ at: 20s, start: ctrl4 }'), 'endpoint-exact');
  expect(properties.flatMap(({ excused = [] }) => excused)).toEqual([]);
});
