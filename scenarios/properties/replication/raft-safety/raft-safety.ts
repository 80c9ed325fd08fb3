import type { Input } from '../../../../sim/index.ts';
import { asImage, asMember, asRaftRequest, asRaftResponse } from '../../../nodes/raft-cluster/types.ts';
import type { ClusterTypes } from '../../../nodes/raft-cluster/types.ts';
import type {
  ClusterContext,
  ClusterFamily,
  ClusterMonitor,
  Payload,
  Reporter,
  View,
} from '../../cluster.ts';
import type { SafetyContext } from './safety-context.ts';
import { Checkers } from './checkers.ts';
import { RAFT_SAFETY } from './properties.ts';
import { CommitTracker, ReleasedStates } from './released-states.ts';
import { SavedImages } from './saved-images.ts';

type State = ClusterTypes['State'];
type Durable = ClusterTypes['Durable'];

/**
 * Returns the family of Raft's safety properties (requirement S0.7), whose checkers share one model of the
 * run.
 */
export function raftSafety(context: ClusterContext): ClusterFamily {
  return {
    name: 'raft-safety',
    properties: RAFT_SAFETY,
    monitor: (view, report) => new RaftSafetyMonitor(context, view, report),
  };
}

/**
 * Detects changes by comparing references, and notifies the checkers concerned, so that a heartbeat costs
 * only a few comparisons.
 *
 * Logs, terms and votes are read from the disk images as they become durable. Commit index, applied index,
 * role and progress are read from the released states. Memory grows with the members, the pending requests,
 * and the indices above the lowest base of any log (at most 65,536).
 */
class RaftSafetyMonitor implements ClusterMonitor {
  readonly stepsOf = ['raft', 'contact', 'progress'];
  readonly sendsOf = [
    'append',
    'append-response',
    'snapshot',
    'timeout-now',
    'vote',
    'vote-response',
    'forward',
  ];
  readonly deliversOf = ['forward'];
  readonly parts: readonly ClusterMonitor[];
  private readonly safety: SafetyContext;
  private readonly checkers: Checkers;
  private readonly images: SavedImages;
  private readonly commits: CommitTracker;
  private readonly states: ReleasedStates;

  constructor(context: ClusterContext, view: View, report: Reporter) {
    this.checkers = new Checkers(context, view, report);
    this.parts = [this.checkers.trust];
    this.safety = this.checkers.safety;
    this.images = new SavedImages(this.checkers);
    this.commits = new CommitTracker(this.checkers);
    this.states = new ReleasedStates(this.checkers, this.commits);
  }

  onStart(node: number): void {
    if (this.safety.isMember[node] !== true) return;
    // The disk may have been prepared before the first start, or have been wiped or found corrupt since the
    // last one.
    const disk = this.safety.view.durable(node);
    this.safety.bootstraps.record(disk);
    const image = asImage(disk);
    const held = this.safety.images[node];
    if (held !== undefined && held.incarnation !== image?.incarnation)
      this.checkers.durability.onDiskLost(node, held);
    if (image === undefined) this.safety.images[node] = undefined;
    else if (image !== held) this.images.onSave(node, held, image);
  }

  onStop(node: number): void {
    const { checkers } = this;
    if (this.safety.isMember[node] !== true) return;
    this.commits.onStop(node);
    checkers.replication.onLeadershipLost(node);
    checkers.logs.onStop(node);
    checkers.configurations.onStop(node);
    checkers.guarantees.onStop(node);
  }

  onSaving(node: number): void {
    this.checkers.stepClock.onSaving(node);
  }

  onDurable(node: number, _before: Durable | undefined, after: Durable): void {
    if (this.safety.isMember[node] !== true) return;
    this.checkers.stepClock.onDurable(node);
    this.safety.bootstraps.record(after);
    const held = this.safety.images[node];
    const image = asImage(after);
    if (image !== held) this.images.onSave(node, held, image);
  }

  onStep(node: number, before: State | undefined, after: State, input: Input<ClusterTypes> | null): void {
    const { checkers } = this;
    if (this.safety.isMember[node] !== true) return;
    const now = asMember(after);
    if (now === undefined) return;
    const was = asMember(before);
    if (was === undefined) this.states.onStart(node, now);
    else if (was !== now) {
      if (was.durable.incarnation !== now.durable.incarnation) this.states.onNewIncarnation(node, now);
      else this.states.onStep(node, was, now, input);
    }
    checkers.stepClock.onRelease(node);
  }

  onSend(from: number, to: number, payload: Payload): void {
    const { checkers } = this;
    if (this.safety.isMember[from] !== true) return;
    checkers.durability.onSend(from, to, payload);
    if (payload.kind === 'append' || payload.kind === 'snapshot') {
      checkers.resends.onSend(from, to, payload);
      if (payload.kind === 'append' && payload.commit > checkers.committed.last)
        this.commits.onUnreleasedCommit(from, payload);
    } else if (payload.kind === 'append-response') checkers.knownLeaders.checkResponse(from, to, payload);
    else if (payload.kind === 'forward') checkers.guarantees.onForward(payload.request);
  }

  onDeliver(_from: number, _to: number, payload: Payload): void {
    if (payload.kind === 'forward') this.checkers.guarantees.onForwardDelivered(payload.request);
  }

  onRequest(node: number, id: number, body: ClusterTypes['Request']): void {
    const request = asRaftRequest(body);
    if (request !== undefined) this.checkers.guarantees.onRequest(node, id, request);
  }

  onRespond(node: number, id: number, body: ClusterTypes['Response']): void {
    if (this.safety.isMember[node] !== true) return;
    const response = asRaftResponse(body);
    if (response !== undefined) this.checkers.guarantees.onResponse(node, id, response);
  }

  onEnd(): void {
    this.checkers.guarantees.checkLostDisks();
  }
}
