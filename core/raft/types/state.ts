import type { Micros, NodeId } from '../../process/process.ts';
import type { Configuration } from './configuration.ts';
import type { Durable } from './log.ts';
import type { LogIndex } from './log-index.ts';
import type { Machine, MachineTypes } from './machine.ts';
import type { RaftOptions } from './options.ts';
import type { Sessions } from './sessions.ts';

/** The whole state of a member. Immutable; a step that changes nothing returns the same object. */
export interface RaftState<M extends MachineTypes> {
  readonly fixed: Fixed<M>;
  /** The persistent state, as last saved. */
  readonly durable: Durable<M>;
  /** The latest configuration in log or snapshot, committed or not. */
  readonly configuration: Configuration;
  readonly role: Role<M>;
  /** The leader of `durable.term`, or -1 while unknown. */
  readonly leader: NodeId;
  /**
   * The local time of the last contact with the leader, or of the member's start if that is later. The member
   * grants no vote for one heartbeat timeout after this time.
   */
  readonly heardAt: Micros;
  /**
   * The highest log index known to be committed. It is not persisted: after a restart it starts at the
   * snapshot's index.
   */
  readonly commit: LogIndex;
  readonly replica: Replica<M>;
}

/** The part of the state that is constant while the member runs. */
export interface Fixed<M extends MachineTypes> {
  readonly self: NodeId;
  readonly options: RaftOptions;
  readonly machine: Machine<M>;
  /** Lease duration, from the send time of the messages that a quorum acknowledged (see `lease.ts`). */
  readonly lease: Micros;
}

/** The replicated state as of the last applied entry. */
export interface Replica<M extends MachineTypes> {
  readonly applied: LogIndex;
  readonly machine: M['State'];
  readonly sessions: Sessions<M>;
}

/** A member's role in its term. Learners and nodes outside the configuration are followers. */
export type Role<M extends MachineTypes> = Follower | PreCandidate | Candidate | Leader<M>;

/**
 * The role of a member that follows the leader of its term, whether or not it knows that leader yet (paper,
 * 5.2).
 */
export interface Follower {
  readonly kind: 'follower';
  /**
   * The leadership transfer for which this node sent TimeoutNow while it was the leader, or null. It is kept
   * after stepping down, so that the requester gets a response once the outcome is known.
   */
  readonly transfer: Transfer | null;
}

/** The role of a member that is running a pre-vote, without having raised its term (dissertation, 9.6). */
export interface PreCandidate {
  readonly kind: 'pre-candidate';
  /** Ids of the voters that granted the pre-vote, including this node. */
  readonly granted: readonly NodeId[];
}

/** The role of a member that is requesting votes in its term (paper, 5.2). */
export interface Candidate {
  readonly kind: 'candidate';
  readonly transfer: boolean;
  readonly granted: readonly NodeId[];
}

/** The role of the member that has won the election of its term, with the state that only a leader keeps. */
export interface Leader<M extends MachineTypes> {
  readonly kind: 'leader';
  /**
   * The replication progress of each peer, indexed by node id. It is undefined for the leader itself and for
   * ids that are not peers.
   */
  readonly progress: readonly (Progress | undefined)[];
  /**
   * The index of the no-op entry that starts the leader's term. The leader serves no reads and makes no
   * membership changes until it is committed.
   */
  readonly firstIndex: LogIndex;
  /** Local time of the election. */
  readonly electedAt: Micros;
  /**
   * The number of the latest heartbeat round. Rounds start at 1 in each term, and are used to confirm reads.
   */
  readonly round: number;
  /**
   * Local time such that a quorum of the active configuration (including this node, if a voter) has acknowledged a
   * message sent at or after it; -1 until then. The lease and check-quorum count from here.
   */
  readonly quorumSentAt: Micros;
  readonly transfer: Transfer | null;
  /**
   * Whether TimeoutNow has been sent in this term. If so, the leader holds no lease for the rest of the term.
   */
  readonly leaseForfeited: boolean;
  /** Proposals waiting for their entry to be applied, in log order. */
  readonly proposals: readonly Proposal[];
  /**
   * The reads that wait for leadership to be confirmed or for their read index to be applied, in order of
   * arrival.
   */
  readonly reads: readonly PendingRead<M>[];
}

/**
 * The leader's replication progress for one peer.
 * - `probe`: finds where the logs match: one append with entries for each new `next`, then heartbeats at that index.
 * - `replicate`: pipelined; `next` runs ahead of `match`.
 * - `snapshot`: a snapshot is in flight; only heartbeats are sent.
 */
export interface Progress {
  readonly incarnation: number;
  readonly mode: 'probe' | 'replicate' | 'snapshot';
  /**
   * The index up to which the peer's durable log is known to equal the leader's. Invariant: `0 <= match <
   * next`.
   */
  readonly match: LogIndex;
  readonly next: LogIndex;
  /** Last index of each append with entries in flight, oldest first; at most `maxInflight`. Only in `replicate`. */
  readonly inflight: readonly LogIndex[];
  /**
   * The current limit on AppendEntries requests in flight to this peer while rejections keep it below
   * `maxInflight`, and otherwise undefined.
   */
  readonly window?: number | undefined;
  /**
   * The highest heartbeat round that the peer has acknowledged. `ackedSentAt` is the local send time of the
   * newest acknowledged message. Both are -1 before the first response.
   */
  readonly ackedRound: number;
  readonly ackedSentAt: Micros;
  /**
   * The local time from which message loss is measured: when the snapshot or the oldest append in flight was
   * sent, or when the append before it was acknowledged. The message counts as lost when a much later one is
   * acknowledged. A snapshot is also resent after a heartbeat timeout.
   */
  readonly sentAt: Micros;
  /**
   * The local time at which the leader last began to probe this peer or to stream entries to it. Rejections
   * of requests that were sent earlier are ignored.
   */
  readonly since: Micros;
  /** The peer's state in an ongoing membership change, or null if no change concerns this peer. */
  readonly membershipChange: CatchingUp | WithheldConfiguration | Leaving | null;
}

/**
 * A staging peer catches up in rounds: each replicates what the log held when the round began (dissertation, 4.2.1). It
 * becomes a voter after a round that took less than an election timeout.
 */
export interface CatchingUp {
  readonly kind: 'catching-up';
  /**
   * The leader's last log index when the catch-up round began. The round ends when the peer has reached it.
   */
  readonly target: LogIndex;
  /** Local time at which the round began. */
  readonly since: Micros;
}

/**
 * A configuration that removes or demotes a peer is not sent to that peer before it is committed. Otherwise the
 * peer's log could be too long for it to vote for any candidate, while it may not campaign itself.
 */
interface WithheldConfiguration {
  readonly kind: 'withheld';
  /** The log index of the withheld configuration. Only earlier entries are sent to the peer. */
  readonly before: LogIndex;
  /** Whether the configuration removes the peer, rather than demoting it to a learner. */
  readonly removed: boolean;
}

/**
 * The state of a peer whose removal is committed. The leader keeps replicating to it until it has the entry
 * that removes it, or until a timeout.
 */
export interface Leaving {
  readonly kind: 'leaving';
  /** The index of the committed configuration that removes the peer. */
  readonly index: LogIndex;
  /** The local time at which the removal was committed. */
  readonly since: Micros;
}

/** A leadership transfer that is in progress. */
export interface Transfer {
  readonly target: NodeId;
  /**
   * The id of the request that receives the transfer's outcome, or -1 if the leader started the transfer
   * itself.
   */
  readonly request: number;
  readonly tag: number;
  /** Whether TimeoutNow has been sent to the target. */
  readonly announced: boolean;
}

/** Identifies the client request on whose behalf a log entry is appended. */
export interface Requester {
  readonly request: number;
  readonly tag: number;
  /** The client whose session is being opened; -1 or absent for other requests, and for clients without an id. */
  readonly client?: number;
}

/** A request that gets its response when the entry at `index` is applied: the original request, or a retry. */
export interface Proposal extends Requester {
  readonly index: LogIndex;
  readonly kind: 'command' | 'open-session' | 'change';
}

/** A read that waits for confirmation of leadership, or for its read index to be applied. */
export interface PendingRead<M extends MachineTypes> {
  readonly request: number;
  readonly tag: number;
  readonly query: M['Query'];
  /** The read index: the commit index at arrival, or at the first commit of this term; -1 until that commit. */
  readonly index: LogIndex;
  /**
   * The heartbeat round that a quorum must acknowledge to confirm the read. It is 0 if the lease confirms the
   * read, and -1 while no round has been started.
   */
  readonly round: number;
}
