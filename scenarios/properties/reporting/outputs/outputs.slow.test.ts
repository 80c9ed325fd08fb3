import { describe, expect, it } from 'vitest';
import { runControllers } from '../../../testing/run-controllers.ts';

const scenario = (faults: string, config = '{}') => `cluster: { nodes: 3, spares: 1, config: ${config} }
network: { latency: 50ms }
workload: { clients: 3, rate: 5/s, mix: { put: 1 } }
duration: 45s
faults: [${faults}]`;

describe.each([
  { bug: 'event-peers-lack-addresses', property: 'events-are-true', keys: scenario(''), message: 'address' },
  { bug: 'audit-line-inverted', property: 'log-lines-are-true', keys: scenario(''), message: "'audit'" },
  {
    bug: 'refusal-becomes-timeout',
    property: 'log-lines-are-true',
    keys: scenario('{ at: 15s, demote: ctrl3 }, { at: 25s, transfer: { to: ctrl3 } }'),
    message: 'wrong outcome',
  },
  {
    bug: 'relayed-refusal-is-vague',
    property: 'responses-are-true',
    keys: scenario('', '{ controller: { forwarding: true }, raft: { maxPending: 1 } }'),
    message: 'wrong outcome',
  },
  {
    bug: 'transfer-without-result',
    property: 'transfer-ends',
    keys: scenario(
      `{ at: 15s, transfer: { to: ctrl1 } }, { at: 25s, isolate: ctrl3, for: 15s },
       { at: 26s, transfer: { to: ctrl3, via: ctrl1 } }, { at: 26500ms, isolate: ctrl2, for: 13s }`,
      '{ raft: { electionTimeout: 5s, heartbeatTimeout: 1s, leaderLeaseTimeout: 500ms } }',
    ),
    message: 'has not responded',
  },
])('the scenario of $bug', ({ bug, property, keys, message }) => {
  it('passes without the bug', async () => {
    const { properties } = await runControllers(keys, property);

    expect(properties.find(({ id }) => id === property)?.status).toBe('held');
  });

  it(`violates ${property} with it`, async () => {
    const { violation } = await runControllers(keys, property, bug);

    expect(violation?.property).toBe(property);
    expect(violation?.message).toContain(message);
  });
});
