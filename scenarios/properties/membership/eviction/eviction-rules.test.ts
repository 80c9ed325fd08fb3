import { SECOND } from '../../../../sim/index.ts';
import { patched } from '../../../testing/patch.ts';
import { voters } from '../../testing/builders.ts';
import { LEADING, SILENT, imageOf, partial, testCases } from '../../testing/checker-cases.ts';
import { eviction } from './eviction.ts';

const leased = patched(LEADING, { 'role.quorumSentAt': 0, 'fixed.lease': 9 * SECOND });
const shrunk = patched(leased, { 'configuration.members': voters(2) });
const staging = { 'before.configuration.members.2.suffrage': 'staging', 'rule.after': null };
const bound = { 'after.replica.machine.bound.2.incarnation': 3 };
const young = { heardAt: [], at: 998_999 };
const logged = { ...young, after: leased, note: { kind: 'evicted', node: 2, incarnation: 3 } };

// Clock drift can shorten the eviction time of 1 s by 1 ms.
testCases(
  'checks a removal against each eviction rule',
  {
    rule: { after: SECOND, minimumVoters: 2 },
    before: leased,
    after: shrunk,
    heardAt: [SECOND],
    at: 2 * SECOND,
    note: { kind: 'join-ended', node: 2, incarnation: 3 },
  },
  (s, bench) => {
    const { world } = bench;
    const monitor = bench.monitor(eviction({ ...s.context, controller: partial({ eviction: s.rule }) }));
    monitor.onStep?.(0, undefined, s.before, null);
    monitor.onStep?.(2, undefined, s.ctrl3.state, null);
    monitor.onStart?.(2, { kind: 'durable', durable: imageOf(2) });
    for (const at of s.heardAt) {
      world.now = at;
      monitor.onDeliver?.(2, 0, partial({}), at);
    }
    world.now = s.at;
    monitor.onTimer?.(0, 0);
    monitor.onNote?.(0, partial(s.note));
    monitor.onStep?.(0, s.before, s.after, null);
  },
  [
    [
      'evictionMs = 1000;',
      {},
      {
        ...bound,
        'rule.minimumVoters': 3,
        'before.configuration.members': voters(4),
        'before.configuration.members.2.suffrage': 'learner',
        'after.configuration.members.2': voters(4)[3],
      },
    ],
    ['evictionMs = 999;', { heardAt: [], at: 999_000 }],
    // A logged eviction counts, although the member's unfinished join would also be a reason.
    ['at most 0 in', { 'before.configuration.members.2.suffrage': 'staging', note: logged.note }],
    ['a member for 998999 µs', young, logged],
    ['999999 µs since its last message', { at: 1_999_999 }, { heardAt: [0], at: 999_999 }],
    [
      'a voter, although the eviction rules do not allow it. Expected at least 3 voters',
      { 'rule.minimumVoters': 3 },
    ],
    ['a valid lease', { at: 9 * SECOND }, { 'after.role.leaseForfeited': true }],
    [['evictionMs = 2000;', 'at most 1 in'], { 'after.configuration.members': voters(1) }],
    ['a staging member, without a reason', { ...staging, ...bound }],
    [
      'a voter, without a reason',
      { 'rule.after': null, 'before.configuration.members.2.incarnation': 9, after: leased },
    ],
    [
      SILENT,
      staging,
      { ...staging, ...bound, 'ctrl3.durable': undefined, 'ctrl3.state.durable.incarnation': 9 },
      { 'before.role.kind': 'candidate' },
      { 'after.role.kind': 'follower' },
      { 'after.durable.term': 3 },
      { ...logged, 'note.node': 1 },
      { ...logged, 'rule.after': null },
    ],
  ],
);
