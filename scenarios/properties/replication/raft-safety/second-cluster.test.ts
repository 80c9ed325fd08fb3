import { expect, it } from 'vitest';
import { watchedScenario } from '../../../observers/findings/testing/watched-scenario.ts';

it('attributes the second cluster to initial members that have lost their disks', () => {
  const scenario = `
name: disks-lost
summary: two of three controllers lose their disks at once, and found a cluster without the third
system: controllers
cluster: { nodes: 3, config: { discovery: { bootstrapExpect: 2 } } }
network: { latency: 1ms..5ms }
workload: { clients: 1, rate: 5/s }
duration: 2m
faults:
  - { at: 30s, isolate: ctrl3, for: 60s }
  - { at: 30s, diskWipe: { node: ctrl1, for: 10s } }
  - { at: 30s, diskWipe: { node: ctrl2, for: 10s } }
`;
  expect(watchedScenario(scenario, 1).result.violation?.message).toMatch(
    /^ctrl1 and ctrl2 bootstrapped a second cluster alongside that of ctrl3\. /,
  );
});

it('names the later cluster as the second, although an initial member of both has not learned of it yet', () => {
  const scenario = `
name: bootstrapped-twice
summary: ctrl2 and ctrl3 bootstrap a cluster, and later ctrl1 and the wiped ctrl3 bootstrap another
system: controllers
cluster: { nodes: 3, config: { discovery: { bootstrapExpect: 2, retry: { min: 1s, max: 2s } } } }
network: { latency: 50ms..200ms }
workload: { clients: 0 }
duration: 60s
recovery: 0s
faults:
  - { at: 0s, partition: [[ctrl1], [ctrl2, ctrl3]], for: 30s }
  - { at: 20s, remove: ctrl3 }
  - { at: 29s, isolate: ctrl2, for: 30s }
  - { at: 30s, diskWipe: { node: ctrl3, for: 1s } }
`;
  expect(watchedScenario(scenario, 1).result.violation?.message).toMatch(
    /^ctrl1 and ctrl3 bootstrapped a second cluster alongside that of ctrl2\. /,
  );
});
