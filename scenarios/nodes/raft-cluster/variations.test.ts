import { expect, it } from 'vitest';
import { RAFT_DEFAULTS } from '../../input/configuration/defaults.ts';
import { CALM_RUN } from '../../testing/fake-cluster.ts';
import { variationsOf } from './variations.ts';

it.each([
  [3, 5],
  [4, 5],
  [5, 7],
])('varies a default cluster of %i voters only to the next odd size, %i', (voters, more) => {
  const run = { ...CALM_RUN, options: RAFT_DEFAULTS, voters };
  expect(variationsOf(run)).toEqual([
    { setting: 'nodes', value: more, isTime: false, isDefault: false, input: { ...run, voters: more } },
  ]);
});

it('resets one setting at a time, and keeps the lease within the timeout and above two heartbeats', () => {
  const { heartbeatTimeout: usual } = RAFT_DEFAULTS;
  const options = {
    ...RAFT_DEFAULTS,
    heartbeatTimeout: 4 * usual,
    leaderLeaseTimeout: 3 * usual,
    heartbeatInterval: usual,
    maxInflight: 1,
    applyDelay: 7,
  };
  expect(variationsOf({ ...CALM_RUN, options })).toMatchObject([
    { setting: 'applyDelay', isTime: true },
    { setting: 'heartbeatInterval' },
    {
      setting: 'heartbeatTimeout',
      value: usual,
      isDefault: true,
      input: { options: { leaderLeaseTimeout: usual, heartbeatInterval: usual / 2 } },
    },
    { setting: 'leaderLeaseTimeout' },
    {
      setting: 'maxInflight',
      isTime: false,
      input: { options: { ...options, maxInflight: RAFT_DEFAULTS.maxInflight } },
    },
    { setting: 'nodes' },
  ]);
});
