import { expect, it } from 'vitest';
import { BASIC, namesOf, smallRaft } from '../../sim/consensus/testing/small-raft.ts';
import { defineSystem } from '../../sim/index.ts';
import { inputOf, scenarioOf } from './scenario-input.ts';

const TITLE = { name: 'lossy', summary: 'a lossy network', system: './system.ts' };
const system = defineSystem({
  nodes: Object.fromEntries(namesOf(3).map((name) => [name, smallRaft(3)])),
  consensus: BASIC,
});
const lossy = Array.from({ length: 20 }, (_, seed) => system.generate(seed)).find(
  ({ profile }) => profile.network.loss > 0,
);

it('the scenario of a run keeps a loss that ends with the faults', () => {
  const { network } = inputOf(scenarioOf(TITLE, lossy), lossy.seed, system).profile;

  expect(network).toEqual({ ...lossy.profile.network, lossEndsWithFaults: true });
});

it.each([
  ['generates only its network', { generate: ['network'] }],
  ['states its loss', { network: { loss: [0.1, 0.1] } }],
  ['is given a loss by --set', { generate: ['all'], network: { loss: [0.1, 0.1] }, isNetworkPartial: true }],
])('the loss lasts in a scenario that %s', (_name, keys) => {
  const { network } = inputOf({ ...TITLE, ...keys }, lossy.seed, system).profile;

  expect(network.loss).toBeGreaterThan(0);
  expect(network.lossEndsWithFaults).toBeUndefined();
});
