import type { NodeRef } from '../../primitives/plan/fault-plan.ts';
import type { Stream } from '../../primitives/random/stream.ts';
import type { OperationKind } from '../operations.ts';
import { LEARNER, REMOVED, SPARE } from './symbols.ts';

/** The operations that an operator performs one after the other. */
export type Procedure = readonly OperationKind[];

/** The nodes that operations are about. Any other is about a voter. */
export const SUBJECTS: Readonly<Partial<Record<OperationKind, NodeRef>>> = {
  addVoter: SPARE,
  addLearner: SPARE,
  promote: LEARNER,
  rejoin: REMOVED,
};

/** The procedures with their weights. Those that take a vote or the leadership away have the most ways to fail. */
const PROCEDURES: readonly (readonly [Procedure, number])[] = [
  [['transfer'], 6],
  [['stepDown'], 2],
  [['snapshot'], 3],
  [['remove'], 4],
  [['demote'], 4],
  [['replace'], 4],
  [['addVoter'], 2],
  [['addLearner'], 1],
  [['addLearner', 'promote'], 1],
  [['addLearner', 'promote', 'remove'], 1],
  [['addLearner', 'stepDown'], 2],
  [['demote', 'stepDown'], 1],
  [['addVoter', 'remove'], 1],
  [['remove', 'addVoter'], 1],
  [['remove', 'rejoin'], 1],
  [['remove', 'remove'], 1],
  [['demote', 'promote'], 1],
  [['snapshot', 'addVoter'], 1],
];

/** The share of the runs with a single procedure. Many bugs need the same operation twice, and another one would cure them. */
const SINGLE_SHARE = 0.7;

/** Draws the procedures of one run. The list is empty if the declared operations allow none. */
export function drawProcedures(stream: Stream, declared: readonly OperationKind[]): readonly Procedure[] {
  const possible = PROCEDURES.filter(([steps]) => steps.every((kind) => declared.includes(kind)));
  if (possible.length === 0) return declared.map((kind) => [kind]);
  return Array.from({ length: stream.chance(SINGLE_SHARE) ? 1 : 3 }, () => stream.weighted(possible));
}
