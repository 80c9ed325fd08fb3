import { describe, expect, it } from 'vitest';
import { isShare } from '../../../sim/index.ts';
import type { RunResult } from '../../../sim/index.ts';
import { runScenarioText } from '../../regressions/testing/run-scenario-text.ts';

const isolated = `
name: isolated-leader
summary: the leader drops off the network for a minute
system: controllers
cluster: { nodes: 3, config: { controller: { forwarding: false } } }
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
    // Both followers must time out, which takes one to three heartbeat timeouts of 3 s.
    const failover = highest(result, 'failoverMs');
    expect(failover).toBeGreaterThan(3);
    // A client's attempt at the old leader ends after 5 s, and this failover is over by then.
    expect(failover).toBeLessThan(5);
    expect(highest(result, 'longestClientWaitMs')).toBeGreaterThan(5);
    expect(highest(result, 'longestClientWaitMs')).toBeLessThan(5.5);
  });
});
