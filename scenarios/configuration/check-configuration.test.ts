import { expect, it } from 'vitest';
import { parseConfiguration } from './parse-configuration.ts';

it.each([
  ['raft: { leaderLeaseTimeout: VALUE, heartbeatTimeout: 2s }', '2000ms', '2001ms'],
  ['raft: { heartbeatTimeout: VALUE, electionTimeout: 4s }', '4000ms', '4001ms'],
  ['raft: { heartbeatInterval: VALUE, leaderLeaseTimeout: 2s }', '1999ms', '2000ms'],
  ['raft: { warnWhenLeaderlessFor: VALUE, criticalWhenLeaderlessFor: 90s }', '89999ms', '90s'],
  ['raft: { leaderlessEndsAfter: VALUE, warnWhenLeaderlessFor: 20s }', '20s', '20001ms'],
  ['raft: { maxAppendEntries: VALUE }', '1024', '1025'],
  ['controller: { join: { stepTimeout: VALUE, timeout: 4s } }', '3999ms', '4s'],
  ['controller: { heartbeat: { interval: 1s, base_timeout: VALUE } }', '2401ms', '2400ms'],
])('accepts %s with %s, and rejects it with %s', (text, valid, invalid) => {
  const parse = (value: string) => parseConfiguration('ctrl.yaml', text.replace('VALUE', value));

  expect(parse(valid)).not.toHaveProperty('problems');
  expect(JSON.stringify(parse(invalid))).toMatch(/"expected":"(?:at most|less than|more than) /);
});

it('does not hold a derived default against a stated setting', () => {
  expect(parseConfiguration('ctrl.yaml', 'raft: { leaderLeaseTimeout: 120ms }')).not.toHaveProperty(
    'problems',
  );
});
