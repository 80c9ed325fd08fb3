import { expect, it } from 'vitest';
import { runControllers } from '../../testing/run-controllers.ts';
import { OUTSIDERS } from './outsiders.ts';

const PROPERTY = 'join-rejects-unreachable';

const joinDuringOutage = (node: string): string => `cluster: { nodes: 3 }
network: { latency: 50ms..200ms }
workload: { clients: 1, rate: 0/s }
duration: 25s
faults:
  - { at: 15s, after: join-check-network, apiDown: '@peer', for: 8s }
  - { at: 16s, join: { node: ${node} } }`;

it.each(OUTSIDERS)('%s fails the network check of its join while its API is down', async (node) => {
  const { properties } = await runControllers(joinDuringOutage(node), PROPERTY);
  expect(properties.find(({ id }) => id === PROPERTY)?.status).toBe('held');
});

it("finds a join that ignores the outage of an outsider's API", async () => {
  const { violation } = await runControllers(joinDuringOutage('foreign'), PROPERTY, 'join-ignores-api');
  expect(violation?.message).toContain('passes the network check of foreign');
});
