import type { Input } from '../../../sim/index.ts';
import { asImage, asMember, asRaftRequest, asRaftResponse } from '../../raft-cluster/types.ts';
import type { ClusterTypes } from '../../raft-cluster/types.ts';
import type { ClusterContext, ClusterFamily, ClusterMonitor, Payload, Reporter, View } from '../cluster.ts';
import type { Watch } from './watch.ts';
import { Checkers } from './checkers.ts';
import { RAFT_SAFETY } from './properties.ts';
import { Commits, ReleasedStates } from './released-states.ts';
import { SavedImages } from './saved-images.ts';

type State = ClusterTypes['State'];
type Durable = ClusterTypes['Durable'];

/** Raft's safety in full (S0.7), with one bookkeeping for all of it. */
export function raftSafety(context: ClusterContext): ClusterFamily {
  return {
    name: 'raft-safety',
    properties: RAFT_SAFETY,
    monitor: (view, report) => new RaftSafety(context, view, report),
  };
}

/**
 * Finds out what changed, by reference, and tells the checkers concerned: a heartbeat costs a few comparisons.
 *
 * Logs, terms and votes are read off the disk images as they become durable; commit, applied, role and peers' progress
 * off the released states. Memory: per index since the lowest base of a member's log (65,536 at most), per member, per
 * open request.
 */
class RaftSafety implements ClusterMonitor {
  readonly stepsOf = ['raft', 'contact', 'progress'];
  readonly sendsOf = ['append', 'append-response', 'snapshot', 'timeout-now', 'vote', 'vote-response'];
  readonly parts: readonly ClusterMonitor[];
  private readonly watch: Watch;
  private readonly checkers: Checkers;
  private readonly images: SavedImages;
  private readonly commits: Commits;
  private readonly states: ReleasedStates;

  constructor(context: ClusterContext, view: View, report: Reporter) {
    this.checkers = new Checkers(context, view, report);
    this.parts = [this.checkers.trust];
    this.watch = this.checkers.watch;
    this.images = new SavedImages(this.checkers);
    this.commits = new Commits(this.checkers);
    this.states = new ReleasedStates(this.checkers, this.commits);
  }

  onStart(node: number): void {
    if (this.watch.isMember[node] !== true) return;
    // What a disk held before its node's first start, or nothing any more: it was wiped or found corrupt.
    const image = asImage(this.watch.view.durable(node));
    const held = this.watch.images[node];
    if (held !== undefined && held.incarnation !== image?.incarnation)
      this.checkers.durability.lost(node, held);
    if (image === undefined) this.watch.images[node] = undefined;
    else if (image !== held) this.images.saved(node, held, image);
  }

  onStop(node: number): void {
    const { checkers } = this;
    if (this.watch.isMember[node] !== true) return;
    checkers.replication.lost(node);
    checkers.departures.lost(node);
    checkers.logs.stopped(node);
    checkers.configurations.stopped(node);
    checkers.promises.stopped(node);
  }

  onSaving(node: number): void {
    this.checkers.stepClock.saving(node);
  }

  onDurable(node: number, _before: Durable | undefined, after: Durable): void {
    if (this.watch.isMember[node] !== true) return;
    this.checkers.stepClock.durable(node);
    const held = this.watch.images[node];
    const image = asImage(after);
    if (image !== held) this.images.saved(node, held, image);
  }

  onStep(node: number, before: State | undefined, after: State, input: Input<ClusterTypes> | null): void {
    const { checkers } = this;
    if (this.watch.isMember[node] !== true) return;
    const now = asMember(after);
    if (now === undefined) return;
    const was = asMember(before);
    if (was === undefined) this.states.started(node, now);
    else if (was !== now) {
      if (was.durable.incarnation !== now.durable.incarnation) this.states.became(node, now);
      else this.states.stepped(node, was, now, input);
    }
    checkers.stepClock.released(node);
  }

  onSend(from: number, to: number, payload: Payload): void {
    const { checkers } = this;
    if (this.watch.isMember[from] !== true) return;
    checkers.durability.sent(from, to, payload);
    if (payload.kind === 'append' || payload.kind === 'snapshot') {
      checkers.resends.sent(from, to, payload);
      if (payload.kind === 'append' && payload.commit > checkers.committed.last)
        this.commits.announced(from, payload);
    } else if (payload.kind === 'append-response') checkers.known.answered(from, to, payload);
  }

  onRequest(node: number, id: number, body: ClusterTypes['Request']): void {
    const request = asRaftRequest(body);
    if (request !== undefined) this.checkers.promises.asked(node, id, request);
  }

  onRespond(node: number, id: number, body: ClusterTypes['Response']): void {
    if (this.watch.isMember[node] !== true) return;
    const response = asRaftResponse(body);
    if (response !== undefined) this.checkers.promises.answered(node, id, response);
  }

  onEnd(): void {
    this.checkers.promises.judgeLostDisks();
  }
}
