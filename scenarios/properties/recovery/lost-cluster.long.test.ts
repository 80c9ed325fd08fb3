import { describe, expect, it } from 'vitest';
import { runScenarioText } from '../../regressions/testing/run-scenario-text.ts';

const violatedBy = (cluster: string, mix: string, faults: readonly string[]): string | undefined => {
  const text = `
name: lost
summary: an operator's mistake, or lost disks, leave no majority
system: controllers
cluster: { ${cluster} }
network: { latency: 1ms..5ms }
workload: { clients: 2, rate: 2/s, ${mix} }
duration: 2m
faults:
${faults.map((fault) => `  - ${fault}`).join('\n')}
`;
  return runScenarioText('lost.yaml', text, 1).violation?.property;
};

const READS = 'mix: { put: 0, cas: 0, get: 1 }';
const ANY = 'mix: { put: 1, cas: 1, get: 1 }';
const FIRST_LEADS = '{ at: 15s, transfer: { to: ctrl1 } }';
const THIRD_LOST = '{ at: 30s, diskWipe: { node: ctrl3, for: 20s } }';

describe('the property serves (C4)', () => {
  it('fails if one of two disks is lost after a member was removed', () => {
    const plan = [FIRST_LEADS, '{ at: 20s, remove: ctrl2 }', THIRD_LOST];
    expect(violatedBy('nodes: 3', READS, plan)).toBe('serves');
  });

  it('passes if the operator tries to remove a healthy member instead of the lost one, because the leader refuses', () => {
    const plan = [FIRST_LEADS, THIRD_LOST, '{ at: 60s, remove: ctrl2 }'];
    expect(violatedBy('nodes: 3', ANY, plan)).toBeUndefined();
  });

  it('fails if two of three disks are lost, even if clients only read', () => {
    const plan = [THIRD_LOST, '{ at: 70s, diskWipe: { node: ctrl2, for: 10s } }'];
    expect(violatedBy('nodes: 3', READS, plan)).toBe('serves');
  });

  it('passes if the lost member is removed and the others continue', () => {
    const plan = [FIRST_LEADS, THIRD_LOST, '{ at: 60s, remove: ctrl3 }'];
    expect(violatedBy('nodes: 3', ANY, plan)).toBeUndefined();
  });
});
