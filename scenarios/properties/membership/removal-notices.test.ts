import { patched } from '../../testing/patch.ts';
import { configure, voters } from '../testing/builders.ts';
import { LEADING, SILENT, partial, testCases } from '../testing/checker-cases.ts';
import type { Bench } from '../testing/checker-cases.ts';
import { Removals } from './removals.ts';

/** A leader that has committed the removal of ctrl3 at index 3. */
const REMOVER = patched(LEADING, { commit: 3, 'durable.log.entries.1': configure(2, voters(2)) });

function afterRemoval(bench: Bench): Removals {
  const removals = bench.checker(Removals);
  removals.onStep(0, undefined, REMOVER, null);
  return removals;
}

testCases(
  "requires a notice in response to a removed member's pre-vote",
  {
    'ctrl1.state': REMOVER,
    request: { kind: 'vote', to: 1, incarnation: 3, preVote: true },
    to: 1,
    index: 3,
  },
  (s, bench) => {
    const removals = afterRemoval(bench);
    removals.onDeliver(2, 0, partial(s.request));
    removals.onStep(1, LEADING, LEADING, null);
    removals.onStep(0, REMOVER, REMOVER, { kind: 'receive', from: 2, message: partial(s.request) });
    removals.onSend(0, s.to, partial({ kind: 'vote-response', removedAt: s.index }));
    removals.onStep(0, REMOVER, REMOVER, { kind: 'receive', from: 2, message: partial({}) });
  },
  [
    ['a notice of removal; seen none [2]', {}],
    ['the one at 4 [2]', { to: 2, index: 4 }],
    [
      SILENT,
      { to: 2 },
      { 'ctrl1.state': undefined },
      { 'ctrl1.state.durable.removed': true },
      { 'ctrl1.state.commit': 2, index: 2 },
      { 'request.to': 9 },
      { 'request.incarnation': 9 },
      { 'request.preVote': false },
    ],
  ],
);

testCases(
  'requires a candidate to act on a valid notice',
  { 'ctrl3.state.role.kind': 'candidate', notice: { kind: 'vote-response', to: 3, removedAt: 3 } },
  (s, bench) => {
    const removals = afterRemoval(bench);
    removals.onDeliver(0, 2, partial(s.notice));
    removals.onStep(1, undefined, s.ctrl2.state, null);
    removals.onEnd();
  },
  [
    ['at 3 does not contain it []', {}, { 'ctrl3.state.role.kind': 'pre-candidate' }],
    [
      SILENT,
      { 'ctrl3.state': undefined },
      { 'ctrl3.state.role.kind': 'follower' },
      { 'ctrl3.state.durable.removed': true },
      { 'ctrl3.savingSince': 0 },
      { 'notice.to': 9 },
      { 'notice.removedAt': 2 },
    ],
  ],
);

const compacted = { 'saved.log': { baseIndex: 3, baseTerm: 2, length: 0 } };
const snapshot = {
  sent: 2,
  'ctrl1.durable.snapshot.configuration': { index: 3, members: voters(2) },
  'ctrl1.durable.log': { baseIndex: 3, length: 0 },
};

testCases(
  'learns of a removal from messages, compactions and snapshots',
  { 'ctrl1.durable': REMOVER.durable, 'ctrl3.durable.removed': true, saved: REMOVER.durable, sent: 2 },
  (s, bench) => {
    const removals = bench.checker(Removals);
    removals.onStep(0, undefined, LEADING, null);
    removals.onDurable(0, REMOVER.durable, s.saved);
    removals.onSend(0, 1, partial({ kind: 'append', commit: s.sent }));
    removals.onStep(2, undefined, patched(s.ctrl3.state, { 'durable.removed': true }), null);
  },
  [
    [
      SILENT,
      { sent: 3 },
      compacted,
      snapshot,
      { 'ctrl3.state.configuration.members': voters(2) },
      { sent: 3, 'ctrl3.durable': undefined },
      { sent: 3, 'ctrl1.durable.log.entries.1.members.2': { id: 2, incarnation: 9 } },
      { sent: 3, 'ctrl1.durable.log.entries.1.members.2': { id: 3, incarnation: 3 } },
    ],
    [
      'considers itself removed',
      {},
      { 'ctrl1.durable': undefined },
      { ...compacted, 'saved.incarnation': 9 },
      { ...compacted, 'saved.log.baseTerm': 3 },
      { ...snapshot, 'ctrl1.durable.log.baseIndex': 2 },
      { 'ctrl3.state.configuration': { index: 2, members: [] } },
    ],
    ['seen incarnation 3 [0]', { sent: 4, 'ctrl1.durable.log.entries.2': configure(2, voters(3)) }],
  ],
);
