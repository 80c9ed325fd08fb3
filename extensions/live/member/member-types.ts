import type {
  BootstrapDurable,
  BootstrapMessage,
  BootstrapNote,
  BootstrapState,
  InitialMember,
} from '../../../core/controller/bootstrap/index.ts';
import type {
  Durable,
  MachineTypes,
  RaftMessage,
  RaftNote,
  RaftRequest,
  RaftResponse,
  RaftState,
} from '../../../core/raft/index.ts';

import type { Micros, NodeIndex } from '../../../sim/index.ts';

/**
 * The state, message, request, response and note types of a member process, which combines Raft with cluster
 * bootstrap and automatic joining.
 */
export interface MemberTypes<M extends MachineTypes> {
  readonly State: MemberState<M>;
  readonly Durable: MemberDurable<M>;
  readonly Message: RaftMessage<M> | BootstrapMessage | BlankMember;
  readonly Request: RaftRequest<M> | Compaction | Resumption | QuorumTimeout | PeerContact;
  readonly Response: RaftResponse<M>;
  readonly Note: RaftNote | BootstrapNote;
}

/** A request to take a snapshot and discard the log up to index `base`. It gets no response. */
export interface Compaction {
  readonly kind: 'compact';
  readonly base: number;
}

/** A request to try again to apply the entry that the state machine has postponed. It gets no response. */
export interface Resumption {
  readonly kind: 'resume';
}

/** A request to change how long a leader waits for a quorum before it steps down. It gets no response. */
export interface QuorumTimeout {
  readonly kind: 'quorum-timeout';
  readonly timeout: Micros;
}

/** Reports a new connection to a peer, which need not be in the member's settings. It gets no response. */
export interface PeerContact {
  readonly kind: 'contact';
  readonly node: NodeIndex;
  /** Whether the peer belongs to a cluster that has, or once had, a member with this member's name. */
  readonly knowsMember: boolean;
}

/**
 * The periodic announcement of a member that belongs to no cluster yet. A follower that receives it forwards
 * it to the leader.
 */
export interface BlankMember {
  readonly kind: 'blank';
  readonly node: NodeIndex;
  readonly incarnation: number;
  /** Whether the member joins without a vote, and takes no part in the bootstrap. */
  readonly isLearner?: boolean;
}

/** A member's persistent state: that of Raft and that of the bootstrap protocol. */
export interface MemberDurable<M extends MachineTypes> {
  readonly raft: Durable<M>;
  readonly founding: BootstrapDurable;
}

/** The in-memory state of a member process. */
export interface MemberState<M extends MachineTypes> {
  readonly raft: RaftState<M>;
  readonly bootstrap: BootstrapState;
  /**
   * The other nodes that have announced that they belong to no cluster, except those that want to join as
   * learners.
   */
  readonly blank: readonly InitialMember[];
  /** Whether this member takes no part in a bootstrap, because its settings or a peer say that its cluster exists. */
  readonly mustJoin: boolean;
  /** The peers that have connected. A member that must join also announces itself to them. */
  readonly contacts: readonly NodeIndex[];
}
