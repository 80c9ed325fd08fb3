import type { Input, NodeIndex } from '../../../sim/index.ts';
import { asMember } from '../../nodes/raft-cluster/types.ts';
import type { ClusterTypes } from '../../nodes/raft-cluster/types.ts';
import type { ClusterMonitor, MemberState, Reporter, View } from '../cluster.ts';
import { isActiveAs, lastIndexOf } from '../tracking/log-reading.ts';

/** Snapshots that a follower has installed one after another, without a restart and without catching up in between. */
export interface SnapshotSeries {
  readonly node: NodeIndex;
  readonly snapshots: number;
  /** The setting of the leader that sent the last of them, or undefined if that leader was down by then. */
  readonly trailingLogs: number | undefined;
}

const instances = new WeakMap<View, FollowerLag>();

/** Tracks how far followers fall behind their leader, and which of them need snapshot after snapshot. */
export class FollowerLag implements ClusterMonitor {
  readonly stepsOf = ['raft'];
  /** The most entries that a leader had committed beyond the log of a running member. */
  maxLag = 0;
  /** The number of snapshots that were not the first of their series. */
  repeats = 0;
  longest: SnapshotSeries | null = null;
  private readonly view: View;
  /** By node: the length of its current series. */
  private readonly series = new Map<NodeIndex, number>();

  private constructor(view: View) {
    this.view = view;
  }

  /** Returns the shared instance of a run. A monitor that uses it must list it in its `parts`. */
  static of(view: View): FollowerLag {
    return instances.getOrInsertComputed(view, () => new FollowerLag(view));
  }

  onStep(
    node: NodeIndex,
    before: ClusterTypes['State'] | undefined,
    after: ClusterTypes['State'],
    input: Input<ClusterTypes> | null,
  ): void {
    const state = asMember(after);
    if (state === undefined) return;
    const hasCommitted = before !== undefined && state.commit > (asMember(before)?.commit ?? 0);
    if (hasCommitted && state.role.kind === 'leader') this.compareFollowers(state);
    else if (hasCommitted && input?.kind === 'receive' && input.message.kind === 'snapshot')
      this.onInstalled(node, state);
    if (!this.series.has(node)) return;
    const leader = this.leaderOf(state);
    if (leader?.role.kind === 'leader' && lastIndexOf(state.durable.log) >= leader.commit)
      this.series.delete(node);
  }

  onStop(node: NodeIndex): void {
    this.series.delete(node);
  }

  private compareFollowers({ configuration, commit }: MemberState): void {
    for (const member of configuration.members) {
      const state = asMember(this.view.state(member.id));
      if (!isActiveAs(state, member)) continue;
      const last = lastIndexOf(state.durable.log);
      // A new member lacks the whole log, whatever the settings are.
      if (last > 0) this.maxLag = Math.max(this.maxLag, commit - last);
    }
  }

  private onInstalled(node: NodeIndex, state: MemberState): void {
    const snapshots = (this.series.get(node) ?? 0) + 1;
    this.series.set(node, snapshots);
    if (snapshots > 1) this.repeats += 1;
    if (snapshots > (this.longest?.snapshots ?? 0))
      this.longest = { node, snapshots, trailingLogs: this.leaderOf(state)?.fixed.options.trailingLogs };
  }

  private leaderOf({ leader }: MemberState): MemberState | undefined {
    return leader < 0 ? undefined : asMember(this.view.state(leader));
  }
}

/** Records `followerLag` and `repeatedSnapshots` at the end of a run. */
export function measureFollowerLag(view: View, report: Reporter): ClusterMonitor {
  const lag = FollowerLag.of(view);
  return {
    parts: [lag],
    onEnd() {
      report.measure('followerLag', lag.maxLag);
      report.measure('repeatedSnapshots', lag.repeats);
    },
  };
}
