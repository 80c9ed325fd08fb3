import { asImage, asMember } from '../../nodes/raft-cluster/types.ts';
import type { ClusterTypes } from '../../nodes/raft-cluster/types.ts';
import type { ClusterFamily, ClusterLog, ClusterMonitor, MemberState, Reporter, View } from '../cluster.ts';
import { lastIndexOf, termOf, majorityOf } from '../tracking/log-reading.ts';
import { sometimes } from './coverage.ts';

const FIGURE_EIGHT = sometimes(
  'figure-eight',
  'A majority holds an entry of an earlier term that the leader may not consider committed yet: a voter whose log has an entry of a later term at that index could still be elected (Raft, figure 8).',
  ['S0.7'],
);

/** Returns the family with the coverage property for the situation in figure 8 (c) of the Raft paper. */
export function figureEight(): ClusterFamily {
  return {
    name: 'figure-eight',
    properties: [FIGURE_EIGHT],
    monitor: (view, report) => new FigureEightCoverage(view, report),
  };
}

/**
 * Detects the situation in figure 8 (c) of the Raft paper: a majority stores an entry of an earlier term,
 * which another member could still overwrite if it were elected. It compares logs only while a leader has
 * committed nothing of its own term, and only beyond the leader's commit index, because committed entries
 * cannot be overwritten.
 */
class FigureEightCoverage implements ClusterMonitor {
  private readonly view: View;
  private readonly report: Reporter;
  /**
   * The leaders that are not known to have committed in their terms, and whether the situation was already
   * counted for each.
   */
  private newLeaders: { readonly node: number; readonly term: number; seen: boolean }[] = [];
  /** By voter: the index up to which its log agrees with the leader's. The array is reused. */
  private readonly agreed: number[] = [];

  constructor(view: View, report: Reporter) {
    this.view = view;
    this.report = report;
  }

  onNote(node: number, note: ClusterTypes['Note']): void {
    if (note.kind === 'leadership-lost') this.forget(node);
    if (note.kind !== 'leadership-gained') return;
    this.forget(node);
    this.newLeaders.push({ node, term: note.term, seen: false });
    this.check();
  }

  onStop(node: number): void {
    this.forget(node);
  }

  onDurable(
    _node: number,
    before: ClusterTypes['Durable'] | undefined,
    after: ClusterTypes['Durable'],
  ): void {
    if (this.newLeaders.length === 0) return;
    if (before !== undefined && asImage(before).log === asImage(after).log) return;
    this.check();
  }

  private forget(node: number): void {
    if (this.newLeaders.length > 0) this.newLeaders = this.newLeaders.filter((each) => each.node !== node);
  }

  private check(): void {
    let hasFinished = false;
    for (const leader of this.newLeaders) {
      const state = asMember(this.view.state(leader.node));
      // The leader's first step may still be waiting for its save.
      if (state?.role.kind !== 'leader' || state.durable.term !== leader.term) continue;
      if (state.commit >= state.role.firstIndex) hasFinished = leader.seen = true;
      else if (!leader.seen && this.isFigureEight(state, state.role.firstIndex - 1)) {
        leader.seen = true;
        hasFinished = true;
        this.report.exercise(FIGURE_EIGHT.id);
      }
    }
    if (hasFinished) this.newLeaders = this.newLeaders.filter(({ seen }) => !seen);
  }

  /**
   * Returns whether the logs are in the situation of figure 8 (c). `last` is the index of the leader's last
   * entry of an earlier term.
   */
  private isFigureEight(leader: MemberState, last: number): boolean {
    const { members } = leader.configuration;
    const { log } = leader.durable;
    const majority = majorityOf(members);
    const { agreed } = this;
    let hasDivergence = false;
    for (const { id, suffrage } of members) {
      agreed[id] = 0;
      const other = suffrage === 'voter' ? this.logOf(id) : undefined;
      if (other === undefined) continue;
      const shared = sharedUpTo(log, other, last);
      agreed[id] = shared;
      if (shared < last && lastIndexOf(other) > shared) hasDivergence = true;
    }
    if (!hasDivergence) return false;
    for (const { id, suffrage } of members) {
      const rival = suffrage === 'voter' ? this.logOf(id) : undefined;
      if (rival === undefined || !this.couldBeElected(rival, leader, majority)) continue;
      const from = (agreed[id] ?? 0) + 1;
      for (let index = Math.min(last, lastIndexOf(rival)); index >= from; index -= 1) {
        if (termOf(rival, index) <= termOf(log, index)) continue;
        let holders = 0;
        for (const member of members) {
          if (member.suffrage === 'voter' && (agreed[member.id] ?? 0) >= index) holders += 1;
        }
        if (holders >= majority) return true;
      }
    }
    return false;
  }

  private couldBeElected(rival: ClusterLog, leader: MemberState, majority: number): boolean {
    const term = termOf(rival, lastIndexOf(rival));
    let votes = 0;
    for (const { id, suffrage } of leader.configuration.members) {
      const log = suffrage === 'voter' ? this.logOf(id) : undefined;
      if (log === undefined) continue;
      const other = termOf(log, lastIndexOf(log));
      if (other < term || (other === term && lastIndexOf(log) <= lastIndexOf(rival))) votes += 1;
    }
    return votes >= majority;
  }

  private logOf(node: number): ClusterLog | undefined {
    return asImage(this.view.durable(node))?.log;
  }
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
