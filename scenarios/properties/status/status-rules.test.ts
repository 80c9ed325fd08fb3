import { FOLLOWER, HOLDS, NOW, SKIPPED, testRule } from '../steps/testing/rule-cases.ts';

const PEERS = {
  'was.status.peers': [undefined, { incarnation: 2, heardSentAt: 5, provenAt: 5, online: true }],
};

testRule(
  'peers-are-the-members',
  'a removal',
  { ...PEERS, 'was.settled': 1, 'after.configuration.members.length': 2 },
  [
    [SKIPPED, { after: FOLLOWER }, { 'after.durable.removed': true }, { 'after.durable.incarnation': 2 }],
    ['incarnation of ctrl2', { 'is.status.peers.1.incarnation': 9 }],
    ['incarnation of ctrl3', { 'after.configuration.index': 4 }, { after: FOLLOWER, 'is.settled': 2 }],
  ],
);

testRule('word-goes-with-its-leader', 'an online leader', { ...PEERS, 'was.status.leaderReport.from': 1 }, [
  [SKIPPED, { 'was.status.leaderReport': null }],
  [HOLDS, { 'is.status.leaderReport': null }],
  [HOLDS, { 'is.status.peers.1.online': false, 'is.status.leaderReport.unlistedSentAt': NOW }],
  ['keeps the view', { 'is.status.peers.1.online': false }],
]);

testRule(
  'differences-are-proposed',
  'a recent proposal',
  {
    'was.fixed.settings.heartbeat.interval': 10,
    'was.status': { view: { online: [true, false] }, proposed: [undefined, { online: false, at: NOW - 79 }] },
    'before.replica.machine.status': [{ incarnation: 1, online: true }],
  },
  [
    [SKIPPED, { 'is.status.view': null }, { 'after.replica.applied': 2 }],
    ['ctrl2 is offline', { now: NOW + 1 }, { 'is.status.proposed.1.online': true }],
    [
      'ctrl1 is online',
      { 'before.replica.machine.status.0.incarnation': 9 },
      { 'before.replica.machine.status.0.online': false },
    ],
  ],
);
