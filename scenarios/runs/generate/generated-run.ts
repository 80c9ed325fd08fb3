import type { FaultPlan, Micros, Objectives, RunSpan, WorldProfile } from '../../../sim/index.ts';
import type { RaftOptions } from '../../../core/raft/index.ts';
import type { BalancerSettings } from '../../nodes/balancer/balancer-settings.ts';
import type { AcceptanceStep } from '../../input/file/scenario-keywords.ts';
import type { ClientFixed } from '../../nodes/raft-cluster/client-state.ts';
import type {
  ControllerLayerSettings,
  NodeSettings,
  DiscoveryLayout,
} from '../../nodes/raft-cluster/system.ts';

/**
 * A scenario with everything settled that the seed decides: what a run is prepared from. JSON-serialisable: a trace
 * keeps it, and a replay prepares the run from it without drawing again.
 */
export interface GeneratedRun {
  /** The scenario's name. */
  readonly scenario: string;
  readonly seed: number | string;
  /** The commit whose code the controllers start with; absent: the current code. */
  readonly upgradeFrom?: string;
  /** Voters at the start. */
  readonly voters: number;
  readonly spares: number;
  /** The plan powers the members on, one after the other, instead of all being there at the start. */
  readonly staggered?: true;
  readonly clients: number;
  readonly options: RaftOptions;
  /** The seed has drawn timeouts of its own, some on purpose such that no cluster can work with them. */
  readonly drawnTimeouts?: true;
  /** A feature has drawn `maxSessions`, on purpose below the number of clients. */
  readonly drawnSessionLimit?: true;
  /** Nodes that have something for themselves; absent: all are alike. */
  readonly perNode?: readonly NodeSettings[];
  /** What controllers do above Raft; absent where the members are plain Raft members. */
  readonly controller?: ControllerLayerSettings;
  /** The load balancer; absent where there is none. */
  readonly balancer?: BalancerSettings;
  /** Where controllers look for each other; absent: each node has all others as seeds. */
  readonly discovery?: DiscoveryLayout;
  /** Whom clients ask; absent: the members. */
  readonly through?: 'balancer';
  readonly profile: WorldProfile;
  /** The longest delay at which a slowed link counts as working; absent: the longest one of `profile`. */
  readonly workingLatency?: Micros;
  readonly span: RunSpan;
  readonly plan: FaultPlan;
  /** The routine of the acceptance phase, which follows the recovery; absent: there is no such phase. */
  readonly acceptance?: readonly AcceptanceStep[];
  /** Positions in the plan of the faults that the scenario's file states; absent: all that happens, the seed has drawn. */
  readonly stated?: readonly number[];
  /** Positions in the plan of the requests that the scenario's file states, and that wait for a state; absent: none. */
  readonly statedWaits?: readonly number[];
  readonly clientSettings: ClientSettings;
  /** What clients are promised; absent: nothing. */
  readonly objectives?: Objectives;
  /** Ids of the properties to check; absent: all. */
  readonly properties?: readonly string[];
  /** Ids of the properties that apply only if a scenario names them, and that this one names; absent: none. */
  readonly named?: readonly string[];
  readonly features?: { readonly drawn: readonly string[]; readonly all: readonly string[] };
}

/** How clients behave. */
export type ClientSettings = Omit<ClientFixed, 'self' | 'incarnation' | 'servers'>;

/** What the command line overrides. */
export interface Overrides {
  /** Voters at the start. */
  readonly nodes?: number;
  /** How long the faults may go on, in microseconds. */
  readonly duration?: Micros;
}
