import { describe, expect, it } from 'vitest';
import { runControllers } from '../../testing/run-controllers.ts';

describe.each([
  ['warns-when-leaderless', 'stale-leader-silences-warning', '@follower', 'cut off from every leader'],
  ['warns-when-leaderless', 'no-checkquorum', '@leader', 'cut off from every leader'],
  ['one-leader-per-term', 'members-all-lead', '@follower', 'which its own log contradicts'],
  ['converges-in-3s', 'members-all-connected', '@follower', 'in /members, although it has been down'],
])('%s alone, and the bug %s', (property, bug, isolated, message) => {
  const keys = `cluster: { nodes: 3, config: { raft: { warnWhenLeaderlessFor: 10s } } }
workload: { clients: 0 }
duration: 45s
faults: [{ at: 15s, isolate: '${isolated}', for: 25s }]`;

  it('holds without the bug', async () => {
    const { properties } = await runControllers(keys, property);
    expect(properties.find(({ id }) => id === property)?.status).toBe('held');
  });

  it('finds the bug', async () => {
    expect((await runControllers(keys, property, bug)).violation?.message).toContain(message);
  });
});
