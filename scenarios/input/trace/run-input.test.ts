import { expect, it } from 'vitest';
import { HOUR } from '../../../sim/index.ts';
import type { TraceHeader } from '../../../sim/index.ts';
import { CALM_RUN } from '../../testing/fake-cluster.ts';
import { patched } from '../../testing/patch.ts';
import type { Patch } from '../../testing/patch.ts';
import { configurationOf, runInputOf } from './run-input.ts';

const { scenario, seed, plan, ...drawn } = CALM_RUN;
const inputWith = (patch: Patch) =>
  runInputOf({
    scenario,
    seed,
    plan,
    configuration: patched(configurationOf(drawn, null), patch),
  } as TraceHeader);

it("restores a run's input from the header of its trace", () => {
  expect(inputWith({})).toEqual({ generated: CALM_RUN, selected: null });
  expect(inputWith({ selected: ['a'], 'drawn.properties': ['b'] })).toEqual({
    generated: { ...CALM_RUN, properties: ['b'] },
    selected: ['a'],
  });
});

it.each([
  { system: 'other' },
  { drawn: null },
  { selected: 'a' },
  { selected: ['a', 1] },
  { 'drawn.span': [] },
  { 'drawn.options': 1 },
  { 'drawn.properties': [1] },
])('rejects a configuration with %j', (patch) => {
  expect(inputWith(patch)).toBe("the header's configuration is not one of a raft-cluster");
});

it.each([
  ['voters', 1, 101],
  ['span.chaos', 0, 1_000 * HOUR],
  ['span.recovery', 0, 100_000 * HOUR],
  ['options.applyDelay', 0, 10_000 * HOUR],
  ['clientSettings.attemptTimeout', 1, 100_000 * HOUR],
  ['clientSettings.patience', 1, 1_000_000 * HOUR],
  ['profile.network.latency.0', 0, 10_000 * HOUR],
  ['profile.network.latency.1', 0, 10_000 * HOUR],
  ['profile.disk.latency.0', 0, 10_000 * HOUR],
  ['profile.disk.latency.1', 0, 10_000 * HOUR],
  ['profile.network.loss', 0, 1],
  ['controller.leaderless.criticalAfter', 1, 1_000_000 * HOUR],
  ['controller.eviction.after', 1, 1_000 * HOUR],
])('accepts %s from %i to %i', (path, min, max) => {
  for (const value of [min, max]) expect(inputWith({ [`drawn.${path}`]: value })).toHaveProperty('generated');
  for (const value of [min - 1, max + 1, '1'])
    expect(inputWith({ [`drawn.${path}`]: value })).toMatch(
      `cannot be run: ${path}: found ${JSON.stringify(value)}, expected`,
    );
});

it('names a missing value, and shortens a long one', () => {
  for (const disk of [null, 1])
    expect(inputWith({ 'drawn.profile.disk': disk })).toMatch('profile.disk.latency.0: found nothing,');
  expect(inputWith({ 'drawn.controller.joinAs': 'x'.repeat(99) })).toMatch(/found "x{39}, expected/);
  expect(inputWith({ 'drawn.controller.joinAs': 'learner' })).toHaveProperty('generated');
});
