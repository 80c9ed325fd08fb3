import { describe, expect, it } from 'vitest';
import { isShare } from '../../../sim/index.ts';
import type { RunResult } from '../../../sim/index.ts';
import { runScenarioText } from '../../regressions/testing/run-scenario-text.ts';

const isolated = `
name: isolated-leader
summary: the leader drops off the network for a minute
system: controllers
cluster: { nodes: 3 }
duration: 2m
faults:
  - { at: 30s, isolate: '@leader', clients: true, for: 60s }`;

/** Returns the highest value of a measure, in seconds. */
function highest({ measures }: RunResult, name: string): number {
  const measure = measures[name];
  if (measure === undefined || isShare(measure)) throw new Error(`nothing was measured as ${name}`);
  return measure.max / 1000;
}

describe('a failover from an isolated leader', () => {
  it('lasts as long as no leader can commit, and clients wait longer than that', () => {
    const result = runScenarioText('isolated-leader.yaml', isolated, 1);
    expect(result.verdict).toBe('passed');
    // The others wait for the heartbeat timeout of 3 s. The last response came up to one heartbeat before the
    // fault.
    expect(highest(result, 'failoverMs')).toBeGreaterThan(2.9);
    expect(highest(result, 'failoverMs')).toBeLessThan(3.5);
    expect(highest(result, 'longestClientWaitMs')).toBeGreaterThan(5);
    expect(highest(result, 'longestClientWaitMs')).toBeLessThan(5.5);
  });
});
