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
  Input,
  Monitor,
  PropertyFamily,
  Reporter,
  WorldView,
  Micros,
  NodeIndex,
  WorldProfile,
} from '../../sim/index.ts';
import type { ClusterTypes } from '../nodes/raft-cluster/types.ts';
import type { BalancerSettings } from '../nodes/balancer/balancer-settings.ts';
import type { ControllerLayerSettings } from '../nodes/raft-cluster/system.ts';
import type { DeclaredProperty } from './declaration.ts';

/** A member's Raft state after a released step, that is, a step whose saves are durable. */
export type MemberState = RaftState<Replicated>;

/** The Raft state on a member's disk. */
export type Image = Durable<Replicated>;

/** The Raft log of a member of the simulated cluster. */
export type ClusterLog = Log<Replicated>;
/** An entry of a {@link ClusterLog}. */
export type ClusterEntry = Entry<Replicated>;
/** A Raft snapshot of a member of the simulated cluster. */
export type ClusterSnapshot = Snapshot<Replicated>;

/** The state of the state machine that the members replicate. */
export type StateMachine = Replicated['State'];
/** The result of applying a command to the replicated state machine. */
export type CommandResult = Replicated['Result'];

/** A monitor's global view of the simulated cluster, which no node has. */
export type View = WorldView<ClusterTypes>;

/** A monitor that observes the events of a simulated Raft cluster. */
export type ClusterMonitor = Monitor<ClusterTypes>;

/**
 * A family of properties of the cluster: a group of related properties, with the monitor that checks them.
 */
export interface ClusterFamily extends PropertyFamily<ClusterTypes> {
  readonly properties: readonly DeclaredProperty[];
}

/** Any message, request or response on the cluster's network. */
export type Payload = ClusterTypes['Message'] | ClusterTypes['Request'] | ClusterTypes['Response'];

/** The state of any kind of node. */
export type NodeState = ClusterTypes['State'];
/** The durable image of any kind of node. */
export type NodeDisk = ClusterTypes['Durable'];
/** A request from a client or from the plan. */
export type Request = ClusterTypes['Request'];
/** The response to a {@link Request}. */
export type Response = ClusterTypes['Response'];
/** A line of a node's log. */
export type Note = ClusterTypes['Note'];
/** The input of a step, which is null for a start. */
export type StepInput = Input<ClusterTypes> | null;

/** The members of a cluster from the log index `index` onwards. */
export type Configuration = Pick<CoreConfiguration, 'index' | 'members'>;
/** A configuration that includes its list of removed members. */
export type WholeConfiguration = CoreConfiguration;

export type { Member, Reporter };

/**
 * The facts about a run's scenario that its properties need. They read everything else from the nodes'
 * states.
 */
export interface ClusterContext {
  /** The Raft settings of every member. */
  readonly options: RaftOptions;
  /**
   * Set if the timeouts were generated at random, and so may not suit the network. Unset if they come from
   * the scenario or the defaults.
   */
  readonly drawnTimeouts?: true;
  /** Set if a feature has drawn a session limit with which clients evict each other's sessions. */
  readonly drawnSessionLimit?: true;
  /** The network, disk and clock conditions in the absence of faults. */
  readonly profile: WorldProfile;
  /** The settings of the controller layer above Raft. Unset if the members are plain Raft members. */
  readonly controller?: ControllerLayerSettings;
  /** The nodes that are configured to join as learners, regardless of the common settings. Default: none. */
  readonly learners?: readonly NodeIndex[];
  /** Set if an operator may bootstrap a cluster during the run, so that there can be several. */
  readonly hasInit?: true;
  /**
   * Set for the monitors of a cluster that was bootstrapped beside an existing one. Wiping its disks is the way
   * to dissolve it, so it may lose its majority like that.
   */
  readonly isLaterCluster?: true;
  /** The properties that apply only if a scenario names them, and that this one names. Default: none. */
  readonly named?: readonly string[];
  /** Set if the run ends with an acceptance phase. */
  readonly acceptance?: {
    /** The true time at which the phase begins. */
    readonly from: Micros;
    /** Whether some leader would hand over without a request. */
    readonly handsOver: boolean;
  };
  /** The settings of the load balancer in front of the members. Unset if there is none. */
  readonly balancer?: BalancerSettings;
  /** The time for which a client retries an operation before it gives up. Unset if there are no clients. */
  readonly clientTimeout?: Micros;
  /**
   * The time for which a client waits for a response before it tries another member. Unset if there are no
   * clients.
   */
  readonly clientAttemptTimeout?: Micros;
}
