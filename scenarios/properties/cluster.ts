import type { Replicated } from '../../core/controller/index.ts';
import type {
  Configuration as CoreConfiguration,
  Durable,
  Entry,
  Log,
  Member,
  RaftState,
  Snapshot,
  RaftOptions,
} from '../../core/raft/index.ts';
import type {
  Monitor,
  PropertyFamily,
  Reporter,
  WorldView,
  Micros,
  NodeIndex,
  WorldProfile,
} from '../../sim/index.ts';
import type { ClusterTypes } from '../raft-cluster/types.ts';
import type { BalancerSettings } from '../balancer/balancer-settings.ts';
import type { AboveRaft } from '../raft-cluster/system.ts';

/** A member's released state. */
export type MemberState = RaftState<Replicated>;

/** What a member's disk holds. */
export type Image = Durable<Replicated>;

/** A log, an entry of it, a snapshot: those of the cluster. */
export type ClusterLog = Log<Replicated>;
/** See {@link ClusterLog}. */
export type ClusterEntry = Entry<Replicated>;
/** See {@link ClusterLog}. */
export type ClusterSnapshot = Snapshot<Replicated>;

/** What members replicate. */
export type StateMachine = Replicated['State'];
/** What a command answers. */
export type CommandResult = Replicated['Result'];

/** The world, as the checker alone sees it. */
export type View = WorldView<ClusterTypes>;

/** A monitor of the cluster. */
export type ClusterMonitor = Monitor<ClusterTypes>;

/** A family of properties of the cluster. */
export type ClusterFamily = PropertyFamily<ClusterTypes>;

/** Anything that goes over the cluster's network. */
export type Payload = ClusterTypes['Message'] | ClusterTypes['Request'] | ClusterTypes['Response'];

/** Who is a member from `index` on. */
export type Configuration = Pick<CoreConfiguration, 'index' | 'members'>;
/** A configuration with what it remembers of those that were removed. */
export type WholeConfiguration = CoreConfiguration;

export type { Member, Reporter };

/** What the properties of a run know of its scenario: everything else they read off the states. */
export interface ClusterContext {
  /** The settings of every member. */
  readonly options: RaftOptions;
  /** Whether the timeouts are generated, fit for the network or not; absent: the scenario or the defaults set them. */
  readonly drawnTimeouts?: true;
  /** The conditions where no fault says otherwise. */
  readonly profile: WorldProfile;
  /** What the members do above Raft; absent where they are plain Raft members. */
  readonly controller?: AboveRaft;
  /** Nodes whose settings say that they join as learners, whatever those of the others say; absent: none. */
  readonly learners?: readonly NodeIndex[];
  /** The load balancer in front of the members; absent where there is none. */
  readonly balancer?: BalancerSettings;
  /** How long a client tries before it gives an operation up; absent where there are no clients. */
  readonly clientPatience?: Micros;
  /** How long a client waits for one answer before it asks elsewhere; absent where there are no clients. */
  readonly clientAttempt?: Micros;
}
