import { expect, it } from 'vitest';
import { runScenarioText } from '../../regressions/testing/run-scenario-text.ts';
import { prepare } from '../../system/prepare.ts';

it.each([
  ['joins after the faults', '[{ at: 290s, isolate: ctrl4 }, { at: 291s, start: ctrl4 }]'],
  ['was down during the faults', '[{ at: 10s, crash: ctrl3 }]'],
])(
  'a run has no verdict on the recovery while a member that %s gets a long log entry by entry',
  (_who, faults) => {
    const text = `
name: long-catch-up
summary: a member still catches up when the run ends
system: controllers
cluster:
  nodes: 3
  spares: 1
  config: { raft: { maxAppendEntries: 1, maxInflight: 1, snapshotThreshold: 8192 } }
network: { latency: 100ms }
workload: { clients: 4, rate: 8/s }
duration: 5m
recovery: 150s
faults: ${faults}
properties: [recovers]`;

    const { violation, properties } = runScenarioText('long-catch-up.yaml', text, 1, prepare);

    expect(violation).toBeNull();
    expect(properties.find(({ id }) => id === 'recovers')?.status).toBe('not-exercised');
  },
);
