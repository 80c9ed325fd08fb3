import { expect } from 'vitest';
import { patched } from '../../../testing/patch.ts';
import type { Patch } from '../../../testing/patch.ts';
import { voters } from '../../testing/builders.ts';
import { LEADING, SILENT, imageOf, partial, testCases } from '../../testing/checker-cases.ts';
import { CommittedConfigurations, ConfirmationCheck } from './confirmations.ts';
import { Leaders } from '../../tracking/leaders.ts';

const SHRUNK = patched({ index: 3, members: voters(2) }, { 'members.1.suffrage': 'learner' });
const stale = {
  'ctrl1.state': { raft: LEADING, settled: 0 },
  'ctrl1.durable': { raft: imageOf(0), membership: {}, settled: 0 },
};
const transfer = (to: number | null, termAtRequest: number, unchanged = false): Patch => ({
  'request.verb': { verb: 'transfer-leadership', to },
  'request.termAtRequest': termAtRequest,
  'done.unchanged': unchanged,
});

testCases(
  'compares a confirmation with the committed configurations and the leaders',
  {
    request: { node: 0, verb: { verb: 'remove', node: 2 }, indexAtRequest: 3, leaderAtRequest: 0 },
    done: { index: 3 },
  },
  (s, { world, report }) => {
    const configurations = new CommittedConfigurations();
    expect(
      [SHRUNK, SHRUNK, LEADING.configuration, { index: 2, members: [] }].map((each) =>
        configurations.record(each),
      ),
    ).toEqual([true, false, true, false]);
    const check = new ConfirmationCheck(world, report, configurations);
    for (const [node, term] of [
      [1, 3],
      [0, 2],
      [2, 3],
      [-1, 4],
    ] as const)
      Leaders.of(world).onNote(0, { kind: 'leader-known', leader: node, term });
    check.onConfirmed(partial(s.request), partial(s.done));
  },
  [
    [SILENT, {}, { 'request.verb': { verb: 'set-suffrage', node: 1, suffrage: 'learner' } }],
    [
      'seen ctrl1 ctrl2 (learner) at 3',
      { 'request.indexAtRequest': 4 },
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
    [SILENT, transfer(null, 2), transfer(null, 3, true), transfer(0, 1), transfer(0, 3, true)],
    ['transfer leadership. Expected another leader; seen no new leader', transfer(null, 3)],
    ['to ctrl1. Expected ctrl1 as leader; seen ctrl2 in term 3 [', transfer(0, 2)],
    ['ctrl3 as leader', transfer(2, 2, true)],
  ],
);
