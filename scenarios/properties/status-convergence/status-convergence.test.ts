import { expect, it } from 'vitest';
import { SECOND } from '../../../sim/index.ts';
import { DEFAULTS } from '../../file/defaults.ts';
import { patched } from '../../testing/patch.ts';
import type { Patch } from '../../testing/patch.ts';
import { ControllerFixture, documented } from '../testing/controllers.ts';
import { statusConvergence } from './status-convergence.ts';

it.each<[string, Patch]>([
  ['checked', {}],
  ['measured', { 'profile.network.loss': 0.05 }],
  ['measured', { 'controller.heartbeat.baseTimeout': 2_000_001 }],
  ['measured', { 'controller.heartbeat.dynamicAdjustment': false }],
  ['measured', { 'controller.stateSyncInterval': 5_000_001 }],
  ['ignored', { 'profile.network.loss': 0.051 }],
  ['ignored', { 'profile.network.latency.1': 200_001 }],
  ['ignored', { 'profile.network.bandwidth': 1e9 }],
  ['ignored', { 'profile.disk.latency.1': 10_001 }],
])('leaves wrong lists %s with %j', (expected, variation) => {
  const settings = patched({ ...documented, controller: DEFAULTS.controller }, variation);
  const fixture = new ControllerFixture(statusConvergence(settings, settings.controller));
  fixture
    .startControllers()
    .pass(4 * SECOND)
    .end();
  expect([fixture.violated, fixture.shared.has('statusAccuracy')]).toEqual([
    expected === 'checked' ? ['converges-in-3s'] : [],
    expected !== 'ignored',
  ]);
});
