import type { Input } from '../../../../sim/index.ts';
import { asImage, asMember, asRaftRequest, asRaftResponse } from '../../../nodes/raft-cluster/types.ts';
import type { ClusterTypes } from '../../../nodes/raft-cluster/types.ts';
import { familyOf } from '../../checker.ts';
import type { Payload } from '../../cluster.ts';
import { RAFT_MESSAGES } from '../../steps/step.ts';
import { Checkers } from './checkers.ts';
import { recordCommitOfStopped, recordUnreleasedCommit } from './commits.ts';
import { RAFT_SAFETY } from './properties.ts';
import { checkFirstState, checkStep } from './released-states.ts';
import { checkSave } from './saved-images.ts';

type State = ClusterTypes['State'];
type Durable = ClusterTypes['Durable'];

/**
 * Detects changes by comparing references, and notifies the checkers concerned, so that a heartbeat costs
 * only a few comparisons.
 *
 * Logs, terms and votes are read from the disk images as they become durable. Commit index, applied index,
 * role and progress are read from the released states. Memory grows with the members, the elections, the pending requests,
 * and the indices above the lowest base of any log (at most 65,536).
 */
class RaftSafetyMonitor extends Checkers {
  readonly stepsOf = ['raft', 'contact', 'progress'];
  readonly sendsOf = [...RAFT_MESSAGES, 'forward'];
  readonly deliversOf = ['forward'];

  onStart(node: number): void {
    if (this.isMember[node] !== true) return;
    // The disk may have been prepared before the first start, or have been wiped or found corrupt since the last one.
    const disk = this.view.durable(node);
    this.recordBootstrap(disk);
    checkSave(this, node, asImage(disk));
  }

  onStop(node: number): void {
    if (this.isMember[node] !== true) return;
    recordCommitOfStopped(this, node);
    this.logs.onStop(node);
    this.configurations.onStop(node);
    this.guarantees.onStop(node);
  }

  onDurable(node: number, _before: Durable | undefined, after: Durable): void {
    if (this.isMember[node] !== true) return;
    this.recordBootstrap(after);
    checkSave(this, node, asImage(after));
  }

  onStep(node: number, before: State | undefined, after: State, input: Input<ClusterTypes> | null): void {
    const now = this.isMember[node] === true ? asMember(after) : undefined;
    if (now === undefined) return;
    const was = asMember(before);
    // A controller that has joined or left a cluster is a new member, as after a restart with a new disk.
    if (was?.durable.incarnation !== now.durable.incarnation) checkFirstState(this, node, now);
    else if (was !== now) checkStep(this, node, was, now, input);
  }

  onSend(from: number, to: number, payload: Payload): void {
    if (this.isMember[from] !== true) return;
    const { kind } = payload;
    if (kind === 'append' || kind === 'snapshot') {
      this.durability.checkTerm(from, payload);
      this.resends.onSend(from, to, payload);
      if (kind === 'append' && payload.commit > this.committed.last)
        recordUnreleasedCommit(this, from, payload);
    } else if (kind === 'append-response') {
      this.durability.checkResponse(from, to, payload);
      this.knownLeaders.checkResponse(from, to, payload);
    } else if (kind === 'vote') {
      this.voting.onRequestSent(from, to, payload);
      if (!payload.preVote) this.durability.checkVoteRequest(from, payload);
    } else if (kind === 'vote-response') {
      // A granted pre-vote names a term that does not exist yet.
      if (payload.preVote && payload.granted) return this.voting.onPreVoteGranted(from, to, payload.term);
      this.durability.checkTerm(from, payload);
      if (payload.granted) this.votes.onVoteSent(from, to, payload.term);
    } else if (kind === 'timeout-now') this.durability.checkTerm(from, payload);
    else if (kind === 'forward') this.guarantees.onForward(payload.request);
  }

  onDeliver(_from: number, _to: number, payload: Payload): void {
    if (payload.kind === 'forward') this.guarantees.onForwardDelivered(payload.request);
  }

  onRequest(node: number, id: number, body: ClusterTypes['Request']): void {
    const request = this.isMember[node] === true ? asRaftRequest(body) : undefined;
    if (request !== undefined) this.guarantees.onRequest(node, id, request);
  }

  onRespond(node: number, id: number, body: ClusterTypes['Response']): void {
    const response = asRaftResponse(body);
    if (response !== undefined) this.guarantees.onResponse(node, id, response);
  }

  onEnd(): void {
    this.guarantees.writes.check();
  }
}

/** The family of Raft's safety properties (requirement S0.7). */
export const raftSafety = familyOf('raft-safety', RAFT_SAFETY, RaftSafetyMonitor);
