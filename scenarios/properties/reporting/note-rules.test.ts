import { BIT } from '../steps/step.ts';
import { HOLDS, LEADER, SKIPPED, logOf, testRule } from '../steps/testing/rule-cases.ts';

testRule(
  'notes-match-the-state',
  'an append from a new leader',
  {
    message: { kind: 'append' },
    'before.leader': -1,
    'after.leader': 1,
    notes: [{ kind: 'leader-known', leader: 1 }],
  },
  [
    [SKIPPED, { message: undefined, cause: 'start' }],
    ['does not note a change of its leader', { notes: [] }, { 'notes.0.leader': 2 }],
    ['notes a change of its leader, which has not happened', { 'before.leader': 1 }],
    [
      'does not note the truncation',
      { 'after.durable.log': logOf(1, 2) },
      { 'after.durable.log': logOf(1, 2, 3) },
    ],
    ['notes the truncation', { 'notes.1': { kind: 'truncated' } }],
    ['does not note a new snapshot', { 'after.durable.snapshot.index': 2 }],
    ['does not note a new configuration', { 'after.configuration.index': 4 }],
    ['does not note its removal', { 'before.leader': 2, 'after.durable.removed': true }],
    [
      'does not note the end of its leadership',
      { 'before.role': LEADER.role, 'after.role': { kind: 'follower' } },
    ],
    [
      HOLDS,
      { 'after.durable.log': logOf(1, 2, 2, 2) },
      { 'after.durable.snapshot.index': 2, 'notes.1': { kind: 'compacted', index: 2 } },
    ],
  ],
);

testRule(
  'controller-notes-match-the-state',
  'a hello from another cluster',
  {
    message: { kind: 'hello' },
    'was.cluster': 1,
    'was.membership': {
      joining: { target: { durable: { serial: 0, cluster: 0 } } },
      gossip: { entries: [{ update: { node: 1, standing: 'alive' } }] },
      discovery: { known: [] },
    },
    'is.membership.discovery.known': [{ node: 1, contact: { cluster: 9 } }],
    notes: [{ kind: 'rival-cluster' }],
  },
  [
    ['does not note a contact in a rival cluster', { notes: [] }],
    ['notes a contact in a rival cluster', { 'was.cluster': 0 }, { 'was.cluster': 9 }],
    ['does not note a new reservation', { 'is.membership.joining.target.durable.serial': 1 }],
    ['does not note that it is bound', { 'is.membership.joining.target.durable.cluster': 1 }],
    [
      'gossip state',
      { 'is.membership.gossip.entries.0.update.standing': 'dead' },
      { 'notes.1': { kind: 'gossip' } },
    ],
  ],
);

testRule(
  'notes-match-the-state',
  'a transfer that starts as the previous one times out',
  {
    cause: 'transfer timer',
    before: LEADER,
    'before.role.transfer': { target: 1 },
    set: BIT.transfer,
    notes: [{ kind: 'transfer-started', target: 1 }],
    'after.role.transfer.announced': false,
  },
  [
    ['does not note the start of a transfer', { notes: [] }],
    ['notes the start of a transfer', { set: 0 }],
  ],
);
