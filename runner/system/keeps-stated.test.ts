import { expect, it } from 'vitest';
import type { SystemInput } from '../../sim/index.ts';
import { keepsStated } from './keeps-stated.ts';
import type { SystemScenario } from './system-scenario.ts';

const SCENARIO = { nodes: 5, network: { latency: [9, 9] } } as SystemScenario;

function inputWith({ nodes = 5, clients = 3, network = 9, disk = 9 }) {
  const profile = { network: { latency: [network, network] }, disk: { latency: [disk, disk] } };
  return { settings: { nodes, clients }, profile } as SystemInput;
}

it.each([
  [{ nodes: 1 }, false],
  [{ network: 1 }, false],
  [{ clients: 1, disk: 1 }, true],
])('shrinking a missed objective changes only what the scenario does not state: %j', (change, isAdmitted) => {
  expect(keepsStated(SCENARIO, inputWith(change), inputWith({}))).toBe(isAdmitted);
});
