import { expect, it } from 'vitest';
import { scenarioForm } from '../../system/scenario-form.ts';
import { adjustedSettings } from './adjusted-settings.ts';

it.each([
  ['', {}],
  ['heartbeatTimeout: 1s', { leaderLeaseTimeout: '1s' }],
  ['heartbeatTimeout: 4s', { leaderLeaseTimeout: '4s' }],
  ['heartbeatTimeout: 1s, leaderLeaseTimeout: 500ms', {}],
  ['heartbeatTimeout: 1s..2s, heartbeatInterval: 100ms', { leaderLeaseTimeout: null }],
  ['heartbeatInterval: 2s', { heartbeatInterval: '1.5s' }],
  ['warnWhenLeaderlessFor: 10s, criticalWhenLeaderlessFor: 10.5s', { criticalWhenLeaderlessFor: '11s' }],
])('the runs of a scenario with { %s } adjust %j', (raft, expected) => {
  const text = `{ name: any, summary: any, system: controllers, cluster: { config: { raft: { ${raft} } } } }`;
  const reading = scenarioForm.read('any.yaml', text);
  if (!('value' in reading)) expect.unreachable(JSON.stringify(reading));
  const adjusted = adjustedSettings(reading.value).map(({ key, value }) => [key, value]);
  expect(Object.fromEntries(adjusted)).toEqual(expected);
});
