import { SECOND } from '../../../sim/index.ts';
import { patched } from '../../testing/patch.ts';
import type { Patch } from '../../testing/patch.ts';
import { context, voters } from '../testing/builders.ts';
import { LEADING, SILENT, partial, testCases } from '../testing/checker-cases.ts';
import type { Bench } from '../testing/checker-cases.ts';
import { JoinCompletion } from './join-completion.ts';
import { joiningDisk } from './testing/disks.ts';
import { Leaders } from '../tracking/leaders.ts';

const LEARNER = { id: 3, incarnation: 4, suffrage: 'learner' } as const;

// Five round trips and ten saves take 60 ms, so an addition and a removal each have 4 s, and a release 1.06 s.
const TIMEOUTS = { bindTimeout: 1_540_000, standingInterval: 670_000, reservationTime: 3 * SECOND };
const CLUSTER = {
  context,
  now: SECOND,
  'ctrl1.state': { raft: LEADING, cluster: 1 },
  members: [...voters(3), LEARNER],
  isBound: false,
  electedAt: 0,
  role: 'leader',
};

function run(s: typeof CLUSTER, bench: Bench, begin: (completion: JoinCompletion) => void): void {
  const { world } = bench;
  const completion = bench.checker(JoinCompletion, { join: TIMEOUTS });
  completion.members = { commit: null, of: () => s.members, isBound: () => s.isBound && world.now > s.now };
  world.now = s.electedAt;
  Leaders.of(world).onStep(0, undefined, partial({ raft: { ...LEADING, role: { kind: s.role } } }));
  world.now = s.now;
  begin(completion);
  bench.runUntil(9 * SECOND);
}

/** Lets a step commit the addition or removal of the learner, in a configuration that has these members. */
function commit(
  completion: JoinCompletion,
  change: 'added' | 'removed',
  members: readonly object[] = [],
): void {
  completion.members.commit = { added: [], removed: [], [change]: [LEARNER] };
  const raft = patched(LEADING, { 'role.kind': 'follower', configuration: { index: 9, members } });
  completion.onStep(2, undefined, partial({ raft, cluster: 1 }));
}

const rival = (term: number, cluster = 1): Patch => ({
  'ctrl2.state': { cluster, raft: patched(LEADING, { 'durable.term': term }) },
});
const lossy = { 'context.profile.network.loss': 0.5 };
const EXEMPT = [lossy, rival(3), { role: 'follower' }, { 'ctrl1.state': undefined }, { isolated: [1, 2] }];
const recorded = { 'ctrl1.state.raft.replica.machine.bound.3.incarnation': 4 };

/** A leader that has committed the record of this incarnation, and has not applied it. */
const unapplied = (incarnation: number): Patch => ({
  'ctrl1.state.raft.commit': LEADING.durable.log.baseIndex + 1,
  'ctrl1.state.raft.replica.applied': LEADING.durable.log.baseIndex,
  'ctrl1.state.raft.durable.log.length': 1,
  'ctrl1.state.raft.durable.log.entries': [
    { kind: 'command', command: { kind: 'bound', node: 3, incarnation } },
  ],
});

/** A leader that can send two entries in a round trip, and has this many uncommitted ones. */
const backlog = (entries: number): Patch => ({
  'ctrl1.state.raft.fixed.options.maxAppendEntries': 2,
  'ctrl1.state.raft.fixed.options.maxInflight': 1,
  'ctrl1.state.raft.durable.log.length': LEADING.commit - LEADING.durable.log.baseIndex + entries,
});

testCases(
  'gives a leader with a quorum a deadline for a new member',
  CLUSTER,
  (s, bench) => run(s, bench, (completion) => commit(completion, 'added')),
  [
    [
      'at 5000000: join-settles: ctrl4 is a member of cluster 1 without being bound. Expected bound and recorded, or removed, within 4000000 µs',
      {},
      recorded,
      { isolated: [2, 3] },
      rival(2),
      rival(3, 2),
      { ...rival(3), 'ctrl2.state.raft.role.kind': 'follower' },
    ],
    ['at 6000000:', { electedAt: 2 * SECOND }],
    [
      'without being recorded',
      { isBound: true },
      { isBound: true, ...backlog(10) },
      { isBound: true, ...unapplied(3) },
    ],
    [
      SILENT,
      ...EXEMPT,
      { 'members.3.incarnation': 5 },
      { isBound: true, ...recorded },
      { isBound: true, ...unapplied(4) },
      { isBound: true, isolated: [3] },
      { isBound: true, ...backlog(11) },
      { isBound: true, 'members.3.suffrage': 'voter' },
      { members: voters(4), isolated: [2, 3] },
    ],
  ],
);

testCases(
  'gives a removed learner a deadline to become blank',
  { ...CLUSTER, 'ctrl4.durable': joiningDisk({ cluster: 1, ticket: 4 }), suffrage: 'learner' },
  (s, bench) =>
    run(s, bench, (completion) => commit(completion, 'removed', [{ ...LEARNER, suffrage: s.suffrage }])),
  [
    [
      'at 5000000: join-settles: ctrl4 is still bound to cluster 1, which has removed it. Expected blank again within 4000000 µs',
      {},
      { 'ctrl4.durable.membership.joining.voted': true },
    ],
    [
      SILENT,
      ...EXEMPT,
      { isolated: [2] },
      { 'ctrl4.durable.membership.joining.cluster': 2 },
      { 'ctrl4.durable.membership.joining.ticket': 5 },
      { 'ctrl4.durable.membership.joining.voted': true, suffrage: 'voter' },
    ],
  ],
);

testCases(
  'gives a reservation a deadline after its release and after its expiry',
  { ...CLUSTER, 'ctrl4.durable': joiningDisk({ reservation: { ticket: 4 } }), released: 4, later: {} },
  (s, bench) =>
    run(s, bench, (completion) => {
      completion.onDurable(3, undefined, partial(bench.world.durable(3)));
      completion.onSend(0, 3, partial({ kind: 'join-release', ticket: s.released }));
      bench.world.now += 1;
      completion.onDurable(3, undefined, partial(bench.world.durable(3)));
      Object.assign(bench.world.node(3), s.later);
    }),
  [
    [['at 2060000:', 'at 4000002:'], {}],
    [['at 2060000:', 'at 5000002:'], { 'later.offset': -SECOND }],
    ['beyond its timeout', lossy, { released: 5 }, { isolated: [0] }],
    ['still reserved although', { 'later.savingSince': 0 }],
    [SILENT, { 'later.durable': undefined }],
  ],
);
