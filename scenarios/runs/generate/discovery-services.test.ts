import { expect, it } from 'vitest';
import { streams } from '../../../sim/index.ts';
import { generateDiscovery } from './discovery-services.ts';

it.each([
  ['some', ['ring', 'star']],
  ['any', ['all', 'ring', 'star']],
] as const)('connects all nodes through `seeds: %s` if there is no discovery service', (mode, expected) => {
  const topologies = Array.from({ length: 60 }, (_, seed) => {
    const { seeds = [] } =
      generateDiscovery(
        { name: 'x', summary: 'y', discovery: { seeds: mode } },
        streams(seed),
        { voters: 4, spares: 1, clients: 0 },
        0,
      )?.layout ?? {};
    const known = seeds.flat();
    if (known.length === 5 * 4) return 'all';
    if (known.length === 4 && new Set(known).size === 1) return 'star';
    return seeds.every((own, node) => own.includes((node + 4) % 5)) ? 'ring' : 'disconnected';
  });
  expect(new Set(topologies)).toEqual(new Set(expected));
});
