import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { always, defineSystem } from '../../sim/index.ts';
import type { DefinedSystem } from '../../sim/index.ts';
import { asLoaded } from '../testing/loaded-system.ts';
import { CAMPAIGN } from '../testing/scripted-campaign.ts';
import { openSystem } from './system-backend.ts';

const idle = { timers: [], start: () => 0, step: () => 0 };
const definition = { nodes: { a: idle, b: idle }, properties: [always('holds', () => true)] };
const SYSTEMS = {
  'that each seed generates': defineSystem(definition),
  'that the system states': defineSystem({
    ...definition,
    network: { latency: '2ms..3ms', loss: 0.125, order: 'fifo' },
  }),
};

/** Each key of the network, with a value as an option has it and as a run has it. */
const VALUES = [
  ['latency', '7ms..8ms', [7000, 8000]],
  ['clientLatency', '5ms..6ms', [5000, 6000]],
  ['loss', '0%', 0],
  ['duplicate', '25%', 0.25],
  ['order', 'any', 'any'],
] as const;

function networkOf(
  system: DefinedSystem,
  seed: number,
  values: (readonly [string, string, ...unknown[]])[] = [],
  scenario = null,
) {
  const keys = values.map(([key, value]) => ({ key: `network.${key}`, value }));
  const changes = { ...CAMPAIGN, ...(keys.length > 0 && { keys }) };
  const opened = openSystem({ loaded: asLoaded(system), scenario }, changes, { directory: '/' } as never);
  return opened.prepare(seed, true).code.spec().profile.network;
}

describe('--set', () => {
  it.each(Object.entries(SYSTEMS))('changes only the named keys of a network %s', async (_, system) => {
    const property = fc.property(fc.nat(1000), fc.subarray([...VALUES], { minLength: 1 }), (seed, values) => {
      const named = Object.fromEntries(values.map(([key, , value]) => [key, value]));
      expect(networkOf(system, seed, values)).toEqual({ ...networkOf(system, seed), ...named });
    });
    await fc.assert(property, { seed: 1, numRuns: 20 });
  });

  it("keeps the defaults of a file's own network", () => {
    const scenario = { name: 'own', summary: 'own', system: './own.ts', network: { latency: [1, 2] } };
    const network = networkOf(SYSTEMS['that the system states'], 1, [['duplicate', '25%']], scenario);
    expect(network).toEqual({ latency: [1, 2], loss: 0, duplicate: 0.25, order: 'any' });
  });
});
