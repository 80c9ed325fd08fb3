import { asImage, asMember } from '../../nodes/raft-cluster/types.ts';
import type { ClusterFamily, ClusterLog, ClusterMonitor, MemberState, Reporter, View } from '../cluster.ts';
import { endOf, holdsForMajority, isUpToDate, lastIndexOf, termOf } from '../tracking/log-reading.ts';
import { sometimes } from '../declaration.ts';

const FIGURE_EIGHT = sometimes(
  'figure-eight',
  'A majority holds an entry of an earlier term that the leader may not consider committed yet: a voter whose log has an entry of a later term at that index could still be elected (Raft, figure 8).',
  ['S0.7'],
);

/** Returns the family with the coverage property for the situation in figure 8 (c) of the Raft paper. */
export function figureEight(): ClusterFamily {
  return { name: 'figure-eight', properties: [FIGURE_EIGHT], monitor: watchNewLeaders };
}

/**
 * Detects the situation in figure 8 (c) of the Raft paper: a majority stores an entry of an earlier term,
 * which another member could still overwrite if it were elected. It compares logs only while a leader has
 * committed nothing of its own term, and only beyond the leader's commit index, because committed entries
 * cannot be overwritten.
 */
function watchNewLeaders(view: View, report: Reporter): ClusterMonitor {
  /** By leader that is not known to have committed in its term, and has not been counted: that term. */
  const newLeaders = new Map<number, number>();

  function check(): void {
    for (const [node, term] of newLeaders) {
      const state = asMember(view.state(node));
      // The leader's first step may still be waiting for its save.
      if (state?.role.kind !== 'leader' || state.durable.term !== term) continue;
      if (state.commit < state.role.firstIndex) {
        if (!isFigureEight(view, state, state.role.firstIndex - 1)) continue;
        report.exercise(FIGURE_EIGHT.id);
      }
      newLeaders.delete(node);
    }
  }

  return {
    onNote(node, note) {
      if (note.kind === 'leadership-lost') newLeaders.delete(node);
      if (note.kind !== 'leadership-gained') return;
      newLeaders.set(node, note.term);
      check();
    },
    onStop: (node) => void newLeaders.delete(node),
    onDurable(_node, before, after) {
      if (newLeaders.size > 0 && asImage(before)?.log !== asImage(after).log) check();
    },
  };
}

/** Returns whether the voters' logs are in that situation. `last` is the index of the leader's last entry of an earlier term. */
function isFigureEight(
  view: View,
  { configuration: { members }, durable: { log } }: MemberState,
  last: number,
): boolean {
  const logOf = (node: number): ClusterLog | undefined => asImage(view.durable(node))?.log;
  const hasMajority = (counts: (other: ClusterLog) => boolean): boolean =>
    holdsForMajority(members, ({ id }) => {
      const other = logOf(id);
      return other !== undefined && counts(other);
    });
  for (const { id, suffrage } of members) {
    const rival = suffrage === 'voter' ? logOf(id) : undefined;
    if (rival === undefined) continue;
    const shared = sharedUpTo(log, rival, last);
    for (let index = Math.min(last, lastIndexOf(rival)); index > shared; index -= 1) {
      if (termOf(rival, index) <= termOf(log, index)) continue;
      const couldBeElected = hasMajority((other) => isUpToDate(endOf(rival), endOf(other)));
      if (couldBeElected && hasMajority((other) => sharedUpTo(log, other, last) >= index)) return true;
    }
  }
  return false;
}

/**
 * Returns the last index up to `last` at which two logs agree. Compacted entries are committed, and so count
 * as equal.
 */
function sharedUpTo(log: ClusterLog, other: ClusterLog, last: number): number {
  let index = Math.min(last, lastIndexOf(log), lastIndexOf(other));
  const base = Math.max(log.baseIndex, other.baseIndex);
  while (index > base && termOf(log, index) !== termOf(other, index)) index -= 1;
  return index;
}
