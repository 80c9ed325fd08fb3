import type { Entry, Snapshot, Term } from './log.ts';
import type { LogIndex } from './log-index.ts';
import type { MachineTypes } from './machine.ts';
import type { Micros } from '../../process/process.ts';

/**
 * A message between members. `term` is the sender's term, or for a pre-vote the term that it would campaign in. `to`
 * and `incarnation` are the incarnations of receiver and sender, so that a node that lost its disk is never mistaken
 * for its former self.
 */
export type RaftMessage<M extends MachineTypes> =
  | VoteRequest
  | VoteResponse
  | AppendRequest<M>
  | AppendResponse
  | SnapshotRequest<M>
  | TimeoutNow;

/** RequestVote (paper, figure 2) and its pre-vote form (dissertation, 9.6). */
export interface VoteRequest {
  readonly kind: 'vote';
  readonly term: Term;
  /** The incarnation of the voter to which this request is addressed. */
  readonly to: number;
  /** The candidate's incarnation. */
  readonly incarnation: number;
  readonly preVote: boolean;
  /**
   * Whether the election is part of a leadership transfer, triggered by a TimeoutNow from the leader of `term
   * - 1`. Voters in that term then vote even though they have recently heard from the leader.
   */
  readonly transfer: boolean;
  readonly lastIndex: LogIndex;
  readonly lastTerm: Term;
  /**
   * Set in a pre-vote if its sender has ignored candidates until now because of `voteGuard: 'known-leader'`. In
   * hashicorp/raft, that is a rejection, so those candidates do not repeat their requests.
   */
  readonly keptToLeader?: boolean;
}

/** The response to a vote request. */
export interface VoteResponse {
  readonly kind: 'vote-response';
  /** The voter's term; for a granted pre-vote, the requested term. */
  readonly term: Term;
  /** The candidate's incarnation. */
  readonly to: number;
  /** The voter's incarnation. */
  readonly incarnation: number;
  readonly preVote: boolean;
  readonly granted: boolean;
  /**
   * The index of a committed configuration that lists the candidate's incarnation as removed, or 0 if the
   * voter knows of no such removal.
   */
  readonly removedAt: LogIndex;
}

/** The AppendEntries request (paper, figure 2). Without entries, it serves as a heartbeat. */
export interface AppendRequest<M extends MachineTypes> {
  readonly kind: 'append';
  readonly term: Term;
  /** The incarnation of the member to which this request is addressed. */
  readonly to: number;
  /**
   * The leader's heartbeat round number. The follower only echoes it in its response, as it does the leader's
   * local send time `sentAt`.
   */
  readonly round: number;
  readonly sentAt: Micros;
  readonly prevIndex: LogIndex;
  readonly prevTerm: Term;
  readonly entries: readonly Entry<M>[];
  readonly commit: LogIndex;
}

/** The response to AppendEntries or InstallSnapshot. */
export interface AppendResponse {
  readonly kind: 'append-response';
  readonly term: Term;
  /** The follower's incarnation. */
  readonly incarnation: number;
  readonly round: number;
  readonly sentAt: Micros;
  readonly success: boolean;
  /**
   * On success, the index up to which the follower's durable log equals the leader's. On a conflict, the
   * `prevIndex` of the rejected request.
   */
  readonly index: LogIndex;
  /**
   * On a conflict, the term of the follower's entry at `index`; `conflictIndex` is then that term's first
   * index. If the follower's log is too short, they are 0 and its last index + 1 (paper, end of section 5.3).
   */
  readonly conflictTerm: Term;
  readonly conflictIndex: LogIndex;
}

/** InstallSnapshot, with the whole snapshot. Chunking is left to the transport. */
export interface SnapshotRequest<M extends MachineTypes> {
  readonly kind: 'snapshot';
  readonly term: Term;
  readonly to: number;
  readonly round: number;
  readonly sentAt: Micros;
  readonly snapshot: Snapshot<M>;
}

/** Makes an up-to-date follower campaign at once, in `term + 1` (dissertation, 3.10). */
export interface TimeoutNow {
  readonly kind: 'timeout-now';
  readonly term: Term;
  readonly to: number;
}
