import { patched } from '../../../testing/patch.ts';
import type { Patch } from '../../../testing/patch.ts';
import type { ClusterMonitor } from '../../cluster.ts';
import { voters } from '../../testing/builders.ts';
import { LEADING, SILENT, imageOf, partial, testCases } from '../../testing/checker-cases.ts';
import { Confirmations } from './confirmations.ts';

const SHRUNK = patched({ index: 3, members: voters(2) }, { 'members.1.suffrage': 'learner' });
const stale = {
  'ctrl1.state': { raft: LEADING, settled: 0 },
  'ctrl1.durable': { raft: imageOf(0), membership: {}, settled: 0 },
};
const transfer = (to: number | null, term: number, unchanged = false): Patch => ({
  'request.verb': { verb: 'transfer-leadership', to },
  'request.term': term,
  'done.unchanged': unchanged,
});

testCases(
  'compares a confirmation with the committed configurations and the leaders',
  {
    request: { node: 0, verb: { verb: 'remove', node: 2 }, index: 3 },
    done: { kind: 'done', index: 3 },
  },
  (s, bench) => {
    const check = bench.checker(Confirmations);
    const monitor: ClusterMonitor = check;
    for (const configuration of [SHRUNK, LEADING.configuration, { index: 2, members: [] }])
      monitor.onNote?.(0, partial({ kind: 'configuration', committed: true, configuration }));
    for (const [node, term] of [
      [1, 3],
      [0, 2],
      [2, 3],
      [-1, 4],
    ] as const)
      monitor.onNote?.(0, { kind: 'leader-known', leader: node, term });
    check.pending.set(7, s.request);
    check.onRespond(0, 7, partial({ kind: 'operated', outcome: s.done }));
  },
  [
    [SILENT, {}, { 'request.verb': { verb: 'set-suffrage', node: 1, suffrage: 'learner' } }],
    [
      'seen ctrl1, ctrl2 learner at 3',
      { 'request.index': 4 },
      { 'request.verb.node': 1 },
      { 'request.verb': { verb: 'set-suffrage', node: 1, suffrage: 'voter' } },
    ],
    ['none is committed at 2', { 'done.index': 2 }],
    ['wish-is-visible', stale],
    [
      SILENT,
      { ...stale, 'ctrl1.durable.settled': 3 },
      { ...stale, 'ctrl1.durable.raft.snapshot.configuration.index': 3 },
      { ...stale, 'ctrl1.state.raft.durable.removed': true },
      { ...stale, 'ctrl1.state.raft.configuration.members': [] },
    ],
    [SILENT, transfer(null, 2), transfer(null, 3, true), transfer(0, 1), transfer(0, 2, true)],
    ['transfer leadership. Expected another leader; seen no new leader', transfer(null, 3)],
    ['to ctrl1. Expected ctrl1 as leader; seen ctrl2 in term 3 [', transfer(0, 2)],
    ['ctrl3 as leader', transfer(2, 2, true)],
  ],
);
