import type {
  BootstrapDurable,
  BootstrapMessage,
  BootstrapNote,
  BootstrapState,
  InitialMember,
} from '../../core/controller/bootstrap/index.ts';
import type {
  Durable,
  MachineTypes,
  RaftMessage,
  RaftNote,
  RaftRequest,
  RaftResponse,
  RaftState,
} from '../../core/raft/index.ts';

import type { NodeIndex } from '../../sim/index.ts';

/** A member as a process: Raft, and how a cluster comes about and gets new members. */
export interface MemberTypes<M extends MachineTypes> {
  readonly State: MemberState<M>;
  readonly Durable: MemberDurable<M>;
  readonly Message: RaftMessage<M> | BootstrapMessage | BlankMember;
  readonly Request: RaftRequest<M> | Compaction;
  readonly Response: RaftResponse<M>;
  readonly Note: RaftNote | BootstrapNote;
}

/** Has the log dropped up to an index, for a snapshot. It gets no answer. */
export interface Compaction {
  readonly kind: 'compact';
  readonly base: number;
}

/** A member belongs to no cluster yet. It says so again and again, and what it tells a follower, the leader learns as well. */
export interface BlankMember {
  readonly kind: 'blank';
  readonly node: NodeIndex;
  readonly incarnation: number;
  /** It founds no cluster, and joins without a vote. */
  readonly isLearner?: boolean;
}

/** What a member keeps across crashes. */
export interface MemberDurable<M extends MachineTypes> {
  readonly raft: Durable<M>;
  readonly founding: BootstrapDurable;
}

/** The state of a member. */
export interface MemberState<M extends MachineTypes> {
  readonly raft: RaftState<M>;
  readonly founding: BootstrapState;
  /** The others that belong to no cluster, as far as this member has heard. */
  readonly blank: readonly InitialMember[];
}
