import { patched } from '../../testing/patch.ts';
import type { Patch } from '../../testing/patch.ts';
import { follower } from '../testing/builders.ts';
import { LEADING, SILENT, imageOf, testCases } from '../testing/checker-cases.ts';
import { SteadyLeadership } from './steady-leadership.ts';

const candidate = patched(follower(1, imageOf(1)), { 'durable.term': 3, 'role.kind': 'candidate' });
const deposed = { 'after.durable.term': 3 };
const preVoted = (from: number, granted = true): Patch => ({
  ...deposed,
  'ctrl2.state.role': { kind: 'pre-candidate', granted: [1] },
  inputs: [{ kind: 'receive', from, message: { kind: 'vote-response', preVote: true, granted, term: 3 } }],
});

// Earlier faults have settled after 720 ms.
testCases(
  'lets a steady leader step down only for a reason',
  {
    now: 720_000,
    isolated: [2],
    before: patched(LEADING, { 'role.quorumSentAt': 0 }),
    after: follower(0, imageOf(0)),
    candidate,
    inputs: [null],
  },
  (s, { world, report }) => {
    const checker = new SteadyLeadership(s.context, world, report);
    checker.onLeaseRenewal(0, patched(s.before, { 'role.leaseForfeited': false }));
    for (const input of s.inputs) checker.onRoleChange(1, s.ctrl2.state, s.candidate, input);
    checker.onRoleChange(0, s.before, s.after, null);
    checker.onRoleChange(0, s.before, s.after, null);
  },
  [
    ['stepped down by itself', {}],
    [
      SILENT,
      { now: 719_999 },
      { isolated: [1, 2] },
      { 'context.profile.network.loss': 0.01 },
      { 'before.role.quorumSentAt': -1 },
      { 'before.role.transfer': {} },
      { 'before.role.leaseForfeited': true },
      { 'before.configuration.members.0.suffrage': 'learner' },
      { 'before.durable.snapshot.configuration.members.1.suffrage': 'learner' },
      { 'ctrl2.state.durable.incarnation': 9 },
    ],
    [
      'without a majority of pre-votes',
      deposed,
      preVoted(1),
      preVoted(2, false),
      { ...preVoted(2), inputs: [{ kind: 'timer' }] },
      { ...deposed, 'candidate.role.kind': 'leader' },
    ],
    [
      'no known candidate',
      { ...deposed, 'candidate.role.kind': 'follower' },
      { ...deposed, 'ctrl2.state.durable.term': 3 },
    ],
    [
      SILENT,
      preVoted(2),
      { ...deposed, inputs: [{ kind: 'receive', message: { kind: 'timeout-now' } }, null] },
    ],
  ],
);
