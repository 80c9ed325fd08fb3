import { expect, it } from 'vitest';
import { watchedScenario } from '../../observers/findings/testing/watched-scenario.ts';

it('names a balancer whose health checks time out too soon as the reason why clients are not served', () => {
  const scenario = `
name: hasty-balancer
summary: the health checks of the balancer give up before the controllers can answer
system: controllers
cluster: { nodes: 3 }
network: { latency: 30ms..60ms, clientLatency: 30ms..60ms }
balancer: { inter: 2s, fall: 3, rise: 2, timeout: 20ms, mode: http }
workload: { clients: 1, rate: 1/s, through: balancer }
duration: 30s
`;
  const { violation } = watchedScenario(scenario, 1).result;
  expect(violation?.property).toBe('recovers');
  expect(violation?.seen).toMatch(
    /^\S+ considers all servers down: their health checks fail, or take longer than 20 ms; /,
  );
});
