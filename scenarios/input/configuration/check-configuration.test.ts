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

it.each([
  ['raft: { heartbeatTimeout: 6s }', 'at most electionTimeout, 5s by default:'],
  ['raft: { heartbeatTimeout: 6s, electionTimeout: 5s }', 'at most electionTimeout, 5s:'],
  ['raft: { electionTimeout: 1s }', 'at least heartbeatTimeout, 3s by default'],
  ['raft: { leaderLeaseTimeout: 4ms, heartbeatInterval: 1ms }', 'at least 5ms:'],
  ['raft: { leaderLeaseTimeout: 5ms, heartbeatInterval: 1ms }', null],
  ['raft: { electionTimeout: 30s, warnWhenLeaderlessFor: 20s }', null],
  ['eviction: { after: 2s }', 'more than base_timeout, 2s by default'],
  ['controller: { heartbeat: { interval: 800ms } }', 'less than 800ms, base_timeout being 2s by default:'],
  ['controller: { heartbeat: { base_timeout: 900ms } }', 'more than 900ms, interval being 250ms by default:'],
  [
    'controller: { heartbeat: { interval: 100ms, base_timeout: 404ms } }',
    'less than 2ms, base_timeout being 404ms:',
  ],
  [
    'controller: { heartbeat: { interval: 100ms, base_timeout: 402ms } }',
    'more than 600ms, interval being 100ms:',
  ],
  ['controller: { join: { stepTimeout: 1s, bindTimeout: 2s, reservationTime: 3s } }', null],
  [
    'controller: { join: { stepTimeout: 1s, bindTimeout: 2s, reservationTime: 2999ms } }',
    'at least stepTimeout and bindTimeout together, 3s:',
  ],
  ['controller: { join: { bindTimeout: 10m } }', 'no more than a reservationTime of'],
])('names the limit that %s exceeds, if any', (text, limit) => {
  const parsed = parseConfiguration('ctrl.yaml', text);
  expect(parsed.ok ? [] : parsed.problems.map(({ expected }) => expected.slice(0, limit?.length))).toEqual(
    limit === null ? [] : [limit],
  );
});
