import { SECOND } from '../../../../sim/index.ts';
import { patched } from '../../../testing/patch.ts';
import { voters } from '../../testing/builders.ts';
import { LEADING, SILENT, partial, testCases } from '../../testing/checker-cases.ts';
import { operating } from './operating.ts';

const DEMOTED = patched(LEADING, { 'configuration.index': 4, 'configuration.members.2.suffrage': 'learner' });
const removal = { 'after.configuration.members.2.incarnation': 9, wish: { verb: 'remove', node: 2 } };

testCases(
  "matches a leader's changes with requests and their refusals",
  {
    leader: 0,
    before: LEADING,
    after: DEMOTED,
    wish: { verb: 'set-suffrage', node: 2, suffrage: 'learner' },
    requests: [7],
    note: { kind: 'evicted', node: 2, incarnation: 3, ticket: 3 },
    commit: {},
    code: 'NOT_MEMBER',
  },
  (s, bench) => {
    const monitor = bench.monitor(
      operating({ ...s.context, controller: partial({ operate: { timeout: SECOND } }) }),
    );
    for (const id of s.requests)
      monitor.onRequest?.(0, id, partial({ kind: 'operate', wish: s.wish }), -1, 0);
    monitor.onNote?.(0, partial(s.note));
    monitor.onStep?.(s.leader, partial({ raft: s.before }), partial({ raft: s.after }), null);
    monitor.onNote?.(
      0,
      partial(
        patched({ kind: 'configuration', committed: true, configuration: s.after.configuration }, s.commit),
      ),
    );
    monitor.onStop?.(1, null);
    monitor.onRespond?.(
      0,
      7,
      partial({ kind: 'operated', outcome: { kind: 'refused', refusal: { code: s.code } } }),
      -1,
    );
  },
  [
    [
      'demoted by the configuration at 4, which is committed [2]',
      {},
      { 'commit.committed': false, 'after.commit': 4 },
    ],
    ['which is committed []', { leader: 2 }],
    ['ctrl3 is removed by', { ...removal, 'note.kind': 'join-ended' }],
    ['seen demoted [2]', { requests: [] }, { 'wish.node': 1 }, { 'wish.suffrage': 'voter' }],
    ['seen promoted []', { leader: 2, before: DEMOTED, after: LEADING }],
    [
      SILENT,
      removal,
      { ...removal, 'note.kind': 'join-given-up' },
      { requests: [7, 8] },
      { code: 'TIMEOUT' },
      { code: 'NO_LEADER' },
      { 'commit.committed': false },
      { commit: { 'configuration.index': 5 } },
      { commit: { 'configuration.members': voters(3) } },
      { 'before.role.kind': 'follower' },
      { 'after.role.kind': 'follower' },
      { 'after.durable.term': 3 },
      { 'before.configuration.members.2.suffrage': 'staging', after: LEADING },
    ],
  ],
);
