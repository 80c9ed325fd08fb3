import { voters } from '../testing/builders.ts';
import { LEADING, SILENT, partial, testCases } from '../testing/checker-cases.ts';
import { quorums } from './quorums.ts';

const STATE = {
  raft: LEADING,
  fixed: { settings: { discovery: { bootstrapExpect: 2 } } },
  membership: {
    gossip: { entries: [] },
    bootstrap: { attempt: { proposal: null, promised: [0], accepted: [] }, durable: { decided: null } },
  },
};
const elected = {
  'before.raft.role': { kind: 'candidate', granted: [] },
  'input.message': { kind: 'vote-response', granted: true, preVote: false, term: LEADING.durable.term },
};
const withoutInput = { 'before.raft.role': { kind: 'candidate', granted: [] }, input: null };
const committed = { 'after.raft.commit': 3, 'after.raft.role.progress.1.match': 3 };
const BEFORE = 'before.membership.bootstrap';
const AFTER = 'after.membership.bootstrap';
const proposed = { [`${AFTER}.attempt.proposal`]: 'p' };
const decided = { [`${AFTER}.durable.decided`]: 'p' };

testCases(
  'recounts each election, commit and bootstrap decision',
  {
    before: STATE,
    after: STATE,
    input: { kind: 'receive', from: 1, message: { kind: 'founding-accepted' } },
  },
  (s, { world, report }) =>
    quorums()
      .monitor(world, report, new Set())
      .onStep?.(0, partial(s.before), partial(s.after), partial(s.input)),
  [
    [
      SILENT,
      { after: LEADING },
      { 'after.raft.role.progress': [] },
      elected,
      { ...withoutInput, 'before.raft.role.granted': [2] },
      committed,
      { ...committed, 'after.raft.configuration': { index: 4, members: voters(4) } },
      { 'after.raft.commit': 3, 'after.raft.configuration': { index: 4, members: voters(1) } },
    ],
    [
      'seen only {ctrl1}',
      withoutInput,
      { ...elected, 'input.message.granted': false },
      { ...elected, 'input.message.preVote': true },
      { ...elected, 'input.message.term': LEADING.durable.term - 1 },
      { ...elected, 'input.message.kind': 'append-response' },
      { 'before.raft.role.kind': 'follower', input: null },
      { ...elected, 'before.raft.configuration.members.1.suffrage': 'learner' },
      { 'after.raft.commit': 3 },
    ],
    [
      'seen only {ctrl1, ctrl2}',
      { ...committed, 'after.raft.configuration': { index: 3, members: voters(4) } },
    ],
    ['proposes an initial', proposed],
    [
      SILENT,
      { ...proposed, [`${AFTER}.attempt.promised`]: [0, 1] },
      { ...proposed, [`${BEFORE}.attempt.proposal`]: 'p' },
      { [`${BEFORE}.attempt.proposal`]: 'p' },
    ],
    ['Expected 2; seen 1', decided],
    [
      SILENT,
      { ...decided, [`${BEFORE}.attempt.accepted`]: [0] },
      { ...decided, [`${BEFORE}.attempt`]: null },
      { ...decided, [`${BEFORE}.durable.decided`]: 'p' },
      { ...decided, input: null },
      { ...decided, 'input.message.kind': 'hello' },
    ],
  ],
);
