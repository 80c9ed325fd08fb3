import type { Micros } from '../process/process.ts';
import type { RaftOptions } from '../raft/index.ts';
import type { DiscoverySettings } from './discovery/index.ts';
import type { EvictionSettings } from './eviction/eviction.ts';
import type { GossipSettings } from './gossip/index.ts';
import type { JoinSettings } from './joining/index.ts';
import type { LoweredLimits } from './limits.ts';
import type { OperateSettings, PreferredSettings } from './operating/index.ts';

/** Timeouts and intervals of joins. */
export type JoinTimes = Omit<JoinSettings, 'parseAddress'>;

/** A controller's settings, as in its YAML. Durations are microseconds of local time. */
export interface ControllerSettings extends LoweredLimits {
  readonly raft: RaftOptions;
  readonly heartbeat: HeartbeatSettings;
  /**
   * The interval, in microseconds, of the repair task, which compares the replicated online statuses with the
   * observed ones (requirement S1.7). Default: 5 s.
   */
  readonly stateSyncInterval: Micros;
  readonly leaderless: LeaderlessSettings;
  /** The address at which this controller listens, for example `tls:ctrl1.example:1280`. */
  readonly address: string;
  /**
   * Where this controller looks for its cluster. These settings never list the members (requirement S0.1).
   */
  readonly discovery: DiscoverySettings;
  readonly gossip: GossipSettings;
  /** The role in which this controller automatically joins a cluster that it discovers. */
  readonly joinAs: 'voter' | 'learner';
  readonly join: JoinTimes;
  readonly operate: OperateSettings;
  readonly eviction: EvictionSettings;
  /** Whether this controller should lead in preference to others (OpenZiti's `preferredLeader`). */
  readonly preferredLeader: boolean;
  readonly preference: PreferredSettings;
  /** Whether a follower forwards its clients' requests to the leader, instead of refusing them. */
  readonly forwarding: boolean;
  /** The version that this controller reports. */
  readonly version: string;
}

/** Settings of the heartbeat failure detector (requirement S1.3). */
export interface HeartbeatSettings {
  /** Interval between heartbeats to a peer. */
  readonly interval: Micros;
  /**
   * The time without proof of liveness after which a peer counts as offline, before the dynamic adjustment is
   * added. Default: 2 s.
   */
  readonly baseTimeout: Micros;
  /** Whether twice the moving average of the observed one-way delay is added to `baseTimeout`. */
  readonly dynamicAdjustment: boolean;
}

/** When a controller warns that there is no leader (requirement S4.1). */
export interface LeaderlessSettings {
  /**
   * The time without a leader after which the controller logs a warning. It is at least 10 s. Default: one
   * minute.
   */
  readonly warnAfter: Micros;
  /**
   * The time without a leader after which the controller logs a critical message. It must be longer than
   * `warnAfter`.
   */
  readonly criticalAfter: Micros;
  /** How long a leader must be known continuously to end a leaderless episode; default one election timeout. */
  readonly settledAfter: Micros;
}
