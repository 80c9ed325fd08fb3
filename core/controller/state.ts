import type { Durable, LogIndex, RaftProcess, RaftState } from '../raft/index.ts';
import type { AwaitedCommit } from './forwarding/awaited-commits.ts';
import type { ForwardedRequests } from './forwarding/client-forwarding.ts';
import type { LeaderlessState } from './leaderless/leaderless.ts';
import type { MembershipDurable, MembershipState } from './membership/membership-state.ts';
import type { Replicated } from './replicated/replicated.ts';
import type { ControllerSettings } from './settings.ts';
import type { StatusState } from './status/status-state.ts';
import type { ClusterView } from './viewing/cluster-event.ts';

/** A controller's state: one field per component; the components do not depend on each other. */
export interface ControllerState {
  readonly fixed: ControllerFixed;
  readonly raft: RaftState<Replicated>;
  readonly status: StatusState;
  readonly leaderless: LeaderlessState;
  readonly membership: MembershipState;
  /** This node's cluster id; 0 for a blank (uninitialized) node. */
  readonly cluster: number;
  /** The membership state as last persisted. */
  readonly saved: MembershipDurable;
  /**
   * The log index of the latest configuration that is recorded on disk as committed; see
   * {@link ControllerDurable}.
   */
  readonly settled: LogIndex;
  /** The cluster view as of the last cluster event; null until the first step completes. */
  readonly view: ClusterView | null;
  /** The clients' requests that this controller has forwarded to a leader; undefined before the first. */
  readonly forwarded?: ForwardedRequests | undefined;
  /** At the leader: the commits for which followers wait, and of which they have not been notified yet. */
  readonly awaited?: readonly AwaitedCommit[] | undefined;
}

/** The part of the state that is constant while the process runs. */
export interface ControllerFixed {
  readonly settings: ControllerSettings;
  readonly process: RaftProcess<Replicated>;
  /** A number that identifies this start of the process, and differs after each restart. */
  readonly startIncarnation: number;
}

/** A controller's persistent state, saved whole and atomically. */
export interface ControllerDurable {
  readonly raft: Durable<Replicated>;
  readonly membership: MembershipDurable;
  /**
   * The highest index of a configuration known to be committed; 0 for none besides the snapshot's. Raft's commit
   * index is volatile, but an operator must not see an older member list after a crash.
   */
  readonly settled: LogIndex;
}

/**
 * Builds a controller's state with its fields in a fixed order, so that all states share one hidden class in
 * V8.
 */
export function makeController({
  fixed,
  raft,
  status,
  leaderless,
  membership,
  cluster,
  saved,
  settled,
  view,
  forwarded,
  awaited,
}: Required<ControllerState>): ControllerState {
  return { fixed, raft, status, leaderless, membership, cluster, saved, settled, view, forwarded, awaited };
}
