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
   * Local time of the last contact with the leader, or of the start if that is later. The vote guard counts from here.
   */
  readonly heardAt: Micros;
  /** Highest index known to be committed. Forgotten in a crash: restarts at the snapshot. */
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

/** Follows the leader of its term, known or not (paper, 5.2). */
export interface Follower {
  readonly kind: 'follower';
  /**
   * A transfer for which this node, as leader, sent TimeoutNow; its request gets a response once the outcome is
   * known.
   */
  readonly transfer: Transfer | null;
}

/** Runs a pre-vote, without raising its term. */
export interface PreCandidate {
  readonly kind: 'pre-candidate';
  /** Ids of the voters that granted the pre-vote, including this node. */
  readonly granted: readonly NodeId[];
}

/** Requests votes in its term. */
export interface Candidate {
  readonly kind: 'candidate';
  readonly transfer: boolean;
  readonly granted: readonly NodeId[];
}

/** Leads its term. */
export interface Leader<M extends MachineTypes> {
  readonly kind: 'leader';
  /** By node id; undefined where there is no such peer. The leader itself has none. */
  readonly progress: readonly (Progress | undefined)[];
  /** Index of the no-op of its own term: before it is committed there are no reads and no membership changes. */
  readonly firstIndex: LogIndex;
  /** Local time of the election. */
  readonly electedAt: Micros;
  /** Number of the last round of appends. */
  readonly round: number;
  /**
   * Local time such that a quorum of the active configuration (including this node, if a voter) has acknowledged a
   * message sent at or after it; -1 until then. The lease and check-quorum count from here.
   */
  readonly quorumSentAt: Micros;
  readonly transfer: Transfer | null;
  /** TimeoutNow has been sent in this term: no lease ever again. */
  readonly leaseForfeited: boolean;
  /** Proposals waiting for their entry to be applied, in log order. */
  readonly proposals: readonly Proposal[];
  /** Reads waiting for confirmation or for applying, in order of arrival. */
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
  /** The peer's durable log equals the leader's up to here. `0 <= match < next`. */
  readonly match: LogIndex;
  readonly next: LogIndex;
  /** Last index of each append with entries in flight, oldest first; at most `maxInflight`. Only in `replicate`. */
  readonly inflight: readonly LogIndex[];
  /** Max appends in flight while rejections keep the limit below `maxInflight`; otherwise undefined. */
  readonly window?: number | undefined;
  /**
   * Highest acknowledged round, and local send time of the newest acknowledged message; -1 before the first response.
   */
  readonly ackedRound: number;
  readonly ackedSentAt: Micros;
  /**
   * Local time at which a snapshot was last sent, or the oldest append in flight was sent or its predecessor
   * acknowledged. Either counts as lost when a much later message is acknowledged; a snapshot is also resent after a
   * heartbeat timeout.
   */
  readonly sentAt: Micros;
  /** Local time at which the current pipeline or probe began: rejections of earlier messages are ignored. */
  readonly since: Micros;
  /** Null unless a membership change concerns this peer. */
  readonly membershipChange: CatchingUp | WithheldConfiguration | Leaving | null;
}

/**
 * A staging peer catches up in rounds: each replicates what the log held when the round began (dissertation, 4.2.1). It
 * becomes a voter after a round that took less than an election timeout.
 */
export interface CatchingUp {
  readonly kind: 'catching-up';
  /** Last index when the round began. */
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
  /** Index of the configuration: only earlier entries are sent. */
  readonly before: LogIndex;
  /** The peer is removed, rather than demoted to a learner. */
  readonly removed: boolean;
}

/** A removed peer is kept until it has the entry that removes it, or for a bounded time. */
export interface Leaving {
  readonly kind: 'leaving';
  /** Index of the configuration without it, which is committed. */
  readonly index: LogIndex;
  /** Local time of that commit. */
  readonly since: Micros;
}

/** A transfer of leadership under way. */
export interface Transfer {
  readonly target: NodeId;
  /** The request to answer, and its tag; -1 for none. */
  readonly request: number;
  readonly tag: number;
  /** TimeoutNow has been sent. */
  readonly announced: boolean;
}

/** The request that an entry is appended for. */
export interface Asker {
  readonly request: number;
  readonly tag: number;
  /** The client whose session is being opened; -1 or absent for other requests, and for clients without an id. */
  readonly client?: number;
}

/** A request that gets its response when the entry at `index` is applied: the original request, or a retry. */
export interface Proposal extends Asker {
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
  /** Confirmed once a quorum has acknowledged this round or a later one; -1 while not started. */
  readonly round: number;
}
