import { expect, it } from 'vitest';
import { SECOND } from '../../../sim/index.ts';
import { DEFAULTS } from '../../input/file/defaults.ts';
import { patched } from '../../testing/patch.ts';
import type { Patch } from '../../testing/patch.ts';
import { ControllerFixture, documented } from '../testing/controllers.ts';
import { statusConvergence } from './observed-families.ts';

it.each<[string | null, Patch]>([
  [null, {}],
  [null, { 'controller.heartbeat.interval': 500_000 }],
  ['loss 5 %', { 'profile.network.loss': 0.05 }],
  ['base_timeout 2.5 s', { 'controller.heartbeat.baseTimeout': 2_500_000 }],
  ['base_timeout 2 s', { 'controller.heartbeat.baseTimeout': 2_000_001 }],
  ['dynamic_adjustment false', { 'controller.heartbeat.dynamicAdjustment': false }],
  ['state_sync_interval 5 s', { 'controller.stateSyncInterval': 5_000_001 }],
  ['latency up to 200 ms', { 'profile.network.latency.1': 200_001 }],
  ['limited bandwidth', { 'profile.network.bandwidth': 1e9 }],
  ['disk latency up to 10 ms', { 'profile.disk.latency.1': 10_001 }],
])('measures wrong lists, and accepts them only with an exemption (%s)', (exemption, variation) => {
  const settings = patched({ ...documented, controller: DEFAULTS.controller }, variation);
  const family = statusConvergence(settings, settings.controller);
  let named: string | null = null;
  const exempt = (_property: string, text: string): void => void (named = text);
  const fixture = new ControllerFixture({
    ...family,
    monitor: (view, report, selected) => family.monitor(view, Object.assign(report, { exempt }), selected),
  });
  fixture
    .startControllers()
    .pass(4 * SECOND)
    .end();
  expect(named).toBe(exemption);
  expect(fixture.violated).toEqual(exemption === null ? ['converges-in-3s'] : []);
  expect(fixture.shared.has('statusAccuracy')).toBe(true);
});
