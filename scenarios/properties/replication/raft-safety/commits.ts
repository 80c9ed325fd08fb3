// Extends the committed log, and notifies the checkers when it grows.
import type { MemberState } from '../../cluster.ts';
import { leadersIn } from '../../tracking/leaders.ts';
import type { Checkers } from './checkers.ts';

/** Records the increase of a member's commit index since `was`, or since its snapshot at a start. */
export function recordCommit(
  checkers: Checkers,
  node: number,
  was: MemberState | undefined,
  now: MemberState,
): void {
  const from = was === undefined ? now.durable.snapshot.index : was.commit;
  if (now.commit <= from) return;
  extend(checkers, node, now.durable.term, () => checkers.committed.onCommit(node, from, now.commit, now));
  if (now.role.kind === 'leader') checkers.durability.checkCommit(node, was, now);
}

/**
 * Records a commit index that a leader reveals in the middle of a step, as in a message before a further save.
 * The entry is of the leader's own term, because a leader commits no others directly.
 */
export function recordUnreleasedCommit(
  checkers: Checkers,
  node: number,
  { commit, term }: { commit: number; term: number },
): void {
  extend(checkers, node, term, () => checkers.committed.commitFromHistory(commit, term, term));
}

/**
 * Records the commit of a leader that has saved a snapshot of it, and then stops before the step is released. No state
 * and no message has shown that commit, but the node restarts from the snapshot.
 */
export function recordCommitOfStopped(checkers: Checkers, node: number): void {
  const image = checkers.images[node];
  if (image === undefined || image.snapshot.index <= checkers.committed.last) return;
  const commit = checkers.durability.commitBehindSnapshot(node, image);
  if (commit === null) return;
  recordUnreleasedCommit(checkers, node, { commit, term: image.term });
  checkers.replicas.checkSnapshot(node, undefined, image.snapshot);
}

/** Calls `commit`, and passes the entries that it adds to the committed log to the checkers. */
function extend(checkers: Checkers, node: number, term: number, commit: () => void): void {
  const { committed } = checkers;
  const { last, commitTerm } = committed;
  commit();
  if (committed.last === last) return;
  for (let index = last + 1; index <= committed.last; index += 1) {
    const entry = committed.at(index);
    if (entry === undefined) continue;
    checkers.reference.apply(index, entry);
    checkers.guarantees.refusals.onCommit(index);
  }
  checkers.durability.checkStillDurable(node);
  const leaders = leadersIn(checkers.view);
  if (leaders.length < 2) return;
  // A leader of a later term must have the new entries already.
  for (const each of leaders)
    if (each.state.durable.term > term) checkers.logs.checkCompleteness(each.node, each.state);
  if (committed.commitTerm > commitTerm)
    for (const each of leaders) checkers.leases.check(each.node, each.state);
}
