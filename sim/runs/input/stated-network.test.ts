import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { formatDuration } from '../../primitives/clock/duration.ts';
import { always } from '../../checks/invariants/always.ts';
import { defineSystem } from '../../system/define-system.ts';
import { scriptedProcess, scriptedProgram } from '../../testing/scripted-process.ts';
import { readNetwork } from './stated-network.ts';

const parts = { nodes: { a: scriptedProcess({}) }, properties: [always('fine', () => true)] };

it.each([
  [{ latency: '50ms..200ms' }, { latency: [50_000, 200_000] }],
  [{ latency: '0s .. 1.5 s' }, { latency: [0, 1_500_000] }],
  [{ clientLatency: '5ms', latency: undefined }, { clientLatency: [5000, 5000] }],
  [
    { loss: '1%', duplicate: 0, order: 'fifo' },
    { loss: 0.01, duplicate: 0, order: 'fifo' },
  ],
])('reads %j', (stated, expected) => {
  expect(readNetwork(stated)).toStrictEqual(expected);
});

it.each([
  ['50ms', 'network must be an object'],
  [{ latncy: '5ms' }, "network has no field 'latncy'"],
  ...[50, '50..200ms', '2s..1s', '1s..', '1s..2s..3s'].map((latency) => [
    { latency },
    'network.latency must be',
  ]),
  [{ loss: 5 }, 'network.loss must be'],
  [{ order: 'FIFO' }, 'network.order must be'],
])('refuses %j', (network, message) => {
  expect(() => defineSystem({ ...parts, network })).toThrow(message);
});

it('reads every range of durations, and refuses any other text by the name of the field', async () => {
  const micros = fc.nat(10_000_000);
  await fc.assert(
    fc.property(micros, micros, fc.string({ unit: fc.constantFrom(...'019.ms -') }), (min, more, text) => {
      const latency = `${formatDuration(min)}..${formatDuration(min + more)}`;
      expect(readNetwork({ latency })).toEqual({ latency: [min, min + more] });
      expect(() => readNetwork({ latency: `${text}x` })).toThrow('network.latency must be');
    }),
    { seed: 1 },
  );
});

it('replaces the stated fields of each seed, and nothing else of its input', () => {
  const [plain, stated] = [defineSystem(parts), defineSystem({ ...parts, network: { latency: '7ms..9ms' } })];
  for (const seed of [1, 2, 3, 4, 5]) {
    const { profile, ...others } = plain.generate(seed);
    const network = { ...profile.network, latency: [7000, 9000] };
    expect(stated.generate(seed)).toEqual({ ...others, profile: { ...profile, network } });
  }
});

it('replaces the data center of a service, also for its calibration', () => {
  const nodes = { a: scriptedProgram(), b: scriptedProgram({ isClient: true }) };
  const system = defineSystem({ ...parts, nodes, network: { latency: '80ms' } });
  system.service.calibrate({
    start: 0,
    serviceTime: 1000,
    starts: true,
    habits: { delays: [], syncing: [] },
  });

  expect(system.service.sample().profile.network.latency).toEqual([80_000, 80_000]);
  expect(system.generate(1).profile.network.latency).toEqual([80_000, 80_000]);
});
