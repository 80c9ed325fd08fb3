import { describe, expect, it } from 'vitest';
import type { RunResult } from '../../../../sim/index.ts';
import { runScenarioText } from '../../../regressions/testing/run-scenario-text.ts';

/** Suspends a leader for 10 s. As it resumes, it receives a read of a key that its successor has changed. */
function woken(
  reads: 'lease' | 'read-index',
  properties: string,
  seed: number,
  fault = 'suspend',
): RunResult {
  const text = `
name: suspended-leader
summary: a suspended leader wakes and is asked for what another leader has changed meanwhile
cluster: { nodes: 3, config: { raft: { reads: ${reads} } } }
workload: { clients: 2, rate: 0/s }
duration: 1m
faults:
  - { at: 10s, transfer: { to: ctrl1 } }
  - { at: 20s, ${fault}: { node: ctrl1, for: 10s } }
  - { at: 20s, isolate: ctrl1, for: 12s }
requests:
  - { at: 15s, client: client1, put: { key: 0, value: 1 } }
  - { at: 15s, client: client2, get: { key: 0 } }
  - { at: 21s, client: client1, put: { key: 0, value: 2 } }
  - { at: 30.1s, client: client2, get: { key: 0 } }
properties: ${properties}
`;
  return runScenarioText('suspended-leader.yaml', text, seed);
}

describe('a leader that was suspended', () => {
  it.each([1, 2, 3])('serves a stale read by its lease, which is a violation (seed %i)', (seed) => {
    expect(woken('lease', '[linearizable]', seed).violation?.property).toBe('linearizable');
    // With all properties selected, the first one to fail names the cause.
    expect(woken('lease', 'all', seed).violation?.property).toBe('read-index-sound');
  });

  it.each([1, 2, 3])(
    'serves no stale read with read-index, and violates no other property (seed %i)',
    (seed) => {
      const { violation, properties } = woken('read-index', 'all', seed);
      expect(violation).toBeNull();
      expect(properties.find(({ id }) => id === 'linearizable')?.status).toBe('held');
    },
  );

  it('differs from a paused leader, whose clock shows that its lease has expired', () => {
    expect(woken('lease', 'all', 1, 'pause').violation).toBeNull();
  });
});
