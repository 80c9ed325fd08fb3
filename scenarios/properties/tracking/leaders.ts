import type { Micros, NodeIndex } from '../../../sim/index.ts';
import { asController, asMember } from '../../nodes/raft-cluster/types.ts';
import type { ClusterTypes } from '../../nodes/raft-cluster/types.ts';
import type { ClusterMonitor, MemberState, View } from '../cluster.ts';

/** A node's current term as leader. */
export interface Leadership {
  readonly term: number;
  /** The true time of the election. */
  readonly since: Micros;
  /** The same moment by the leader's own clock, which can drift. */
  readonly sinceLocal: Micros;
}

const instances = new WeakMap<View, Leaders>();

/** Records which nodes lead and since when, and which node has led each term. */
export class Leaders implements ClusterMonitor {
  readonly stepsOf = ['raft'];
  /** The highest term that has had a leader, or -1. */
  highestTerm = -1;
  /** The node that was elected last, or -1. It may have stopped leading. */
  lastElected: NodeIndex = -1;
  private readonly view: View;
  private readonly leaderships = new Map<NodeIndex, Leadership>();
  private readonly byTerm = new Map<number, NodeIndex>();
  private lastEndedAt: Micros = -Infinity;

  private constructor(view: View) {
    this.view = view;
  }

  /** Returns the shared instance of a run. A monitor that uses it must list it in its `parts`. */
  static of(view: View): Leaders {
    return instances.getOrInsertComputed(view, () => new Leaders(view));
  }

  /** The leader of each term so far. Only a view of a single cluster has one sequence of terms. */
  get terms(): ReadonlyMap<number, NodeIndex> {
    return this.byTerm;
  }

  /** The last true time at which any node led, which is the present while one does. */
  get ledUntil(): Micros {
    return this.leaderships.size > 0 ? this.view.now : this.lastEndedAt;
  }

  /** Returns a node's current leadership, or undefined if it does not lead. */
  leadership(node: NodeIndex): Leadership | undefined {
    return this.leaderships.get(node);
  }

  onStep(node: NodeIndex, _before: unknown, after: ClusterTypes['State']): void {
    const state = asMember(after);
    if (state?.role.kind !== 'leader') {
      this.onStop(node);
      return;
    }
    const { view } = this;
    const { term } = state.durable;
    if (this.leaderships.get(node)?.term !== term)
      this.leaderships.set(node, { term, since: view.now, sinceLocal: view.localClock(node) });
  }

  /**
   * A follower's note counts too. A new leader sends its first entry before saving it, so if it crashes, a paused
   * follower may be the only one to report it, even after later terms have had leaders.
   */
  onNote(node: NodeIndex, note: ClusterTypes['Note']): void {
    if (note.kind === 'leadership-gained') {
      this.lastElected = node;
      this.record(node, note.term);
    } else if (note.kind === 'leader-known') this.record(note.leader, note.term);
  }

  onStop(node: NodeIndex): void {
    if (this.leaderships.delete(node)) this.lastEndedAt = this.view.now;
  }

  private record(node: NodeIndex, term: number): void {
    if (node < 0 || this.byTerm.has(term)) return;
    this.byTerm.set(term, node);
    this.highestTerm = Math.max(this.highestTerm, term);
  }
}

/** A running node whose role is leader, in any term. */
export interface RunningLeader {
  readonly node: NodeIndex;
  readonly state: MemberState;
  readonly role: Extract<MemberState['role'], { kind: 'leader' }>;
}

/** Returns the running leaders, including paused ones. */
export function leadersIn(view: View): RunningLeader[] {
  const leaders: RunningLeader[] = [];
  for (let node = 0; node < view.nodeCount; node += 1) {
    const state = asMember(view.state(node));
    if (state?.role.kind === 'leader') leaders.push({ node, state, role: state.role });
  }
  return leaders;
}

/** Returns the running node that leads in the highest term, or -1. `cluster` limits the search to its controllers. */
export function currentLeader(view: View, cluster?: number): NodeIndex {
  const latest = leadersIn(view)
    .sort((a, b) => b.state.durable.term - a.state.durable.term)
    .find(({ node }) => cluster === undefined || asController(view.state(node))?.cluster === cluster);
  return latest?.node ?? -1;
}
