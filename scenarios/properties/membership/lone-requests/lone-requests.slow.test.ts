import { describe, expect, it } from 'vitest';
import { runScenarioText } from '../../../regressions/testing/run-scenario-text.ts';

const SHORT_STEPS = ', controller: { join: { stepTimeout: 150ms, bindTimeout: 1s } }';

/** Returns a scenario of three controllers, of which ctrl1 leads from 5 s on. */
function scenarioWith(actions: string, cluster: string): string {
  return `
name: lone
summary: requests of an operator
system: controllers
cluster: { nodes: 3, spares: 2, config: { raft: { electionTimeout: 500ms, heartbeatTimeout: 500ms }${cluster} } }
workload: { clients: 0, attemptTimeout: 5s }
duration: 16s
recovery: 0s
properties: [lone-request-succeeds]
faults: [{ at: 4s, transfer: { to: ctrl1 } }, ${actions}]`;
}

/** Returns how many of the requests after 5 s were checked. */
function checksWith(faults: string, cluster = ''): number {
  const checksIn = (actions: string): number => {
    const { violation, properties } = runScenarioText('lone.yaml', scenarioWith(actions, cluster), 1);
    expect(violation).toBeNull();
    return properties.find(({ id }) => id === 'lone-request-succeeds')?.exercised ?? 0;
  };
  return checksIn(faults) - checksIn('');
}

describe('lone-request-succeeds', () => {
  // The controllers are the oracle of the expected outcomes.
  it.each([
    'remove: ctrl2',
    'remove: ctrl1',
    'remove: ctrl4',
    'demote: ctrl2',
    'demote: ctrl4',
    'promote: ctrl2',
    'transfer: {}',
    'transfer: { to: ctrl1 }',
    'transfer: { to: ctrl4 }',
    'join: { node: ctrl2 }',
    'join: { node: ctrl2, as: learner }',
    'start: ctrl4',
  ])('expects the outcome that a healthy cluster gives to %s', (action) => {
    expect(checksWith(`{ at: 8s, ${action} }`)).toBe(1);
  });

  it.each([
    ['while a member is cut off', '{ at: 7s, isolate: ctrl3, for: 5s }, { at: 8s, demote: ctrl2 }'],
    ['that a fault interrupts', '{ at: 8s, demote: ctrl2 }, { at: 8020ms, isolate: ctrl3, for: 5s }'],
    [
      'that overlaps with another',
      '{ at: 8s, join: { node: ctrl2, via: ctrl1 } }, { at: 8001ms, join: { node: ctrl3, via: ctrl1 } }',
    ],
  ])('does not judge a request %s', (_situation, faults) => {
    expect(checksWith(faults)).toBe(0);
  });

  it('does not judge a request that arrives while the leader saves another', () => {
    const alone = '{ at: 6s, remove: ctrl2 }';
    const both = '{ at: 8s, remove: ctrl3, via: ctrl1 }, { at: 8s, transfer: { via: ctrl3 } }';
    expect(checksWith(`${alone}, ${both}`)).toBe(1);
  });

  it('does not judge a join whose timeouts are too short for the network', () => {
    expect(checksWith('{ at: 8s, start: ctrl4 }', ', controller: { join: { bindTimeout: 5ms } }')).toBe(0);
  });

  it('does not judge a join whose step timeout leaves no time to resend an entry', () => {
    expect(checksWith('{ at: 8s, start: ctrl4 }', SHORT_STEPS)).toBe(0);
  });
});
