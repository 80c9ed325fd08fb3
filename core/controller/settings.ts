import type { Micros } from '../process/process.ts';
import type { RaftOptions } from '../raft/index.ts';
import type { DiscoverySettings } from './discovery/index.ts';
import type { EvictionSettings } from './eviction/eviction.ts';
import type { GossipSettings } from './gossip/index.ts';
import type { JoinSettings } from './joining/index.ts';
import type { OperateSettings, PreferredSettings } from './operating/index.ts';

/** Timeouts and intervals of joins. */
export type JoinTimes = Omit<JoinSettings, 'parseAddress'>;

/** A controller's settings, as in its YAML. Durations are microseconds of local time. */
export interface ControllerSettings {
  readonly raft: RaftOptions;
  readonly heartbeat: HeartbeatSettings;
  /** Time between two runs of the repair task (requirement S1.7, default 5 s). */
  readonly stateSyncInterval: Micros;
  readonly leaderless: LeaderlessSettings;
  /** Where this controller listens: `tls:ctrl1.example:1280`. */
  readonly address: string;
  /** Where to look for the cluster; never its members (requirement S0.1). */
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
  /** The version that this controller reports. */
  readonly version: string;
}

/** Settings of the heartbeat failure detector (requirement S1.3). */
export interface HeartbeatSettings {
  /** Interval between heartbeats to a peer. */
  readonly interval: Micros;
  /** A peer is offline after this time without proof of liveness, plus the dynamic adjustment (default 2 s). */
  readonly baseTimeout: Micros;
  /** Whether twice the moving average of the observed one-way delay is added to `baseTimeout`. */
  readonly dynamicAdjustment: boolean;
}

/** When a controller warns that there is no leader (requirement S4.1). */
export interface LeaderlessSettings {
  /** Default one minute, at least 10 s. */
  readonly warnAfter: Micros;
  /** Later than `warnAfter`. */
  readonly criticalAfter: Micros;
  /** How long a leader must be known continuously to end a leaderless episode; default one election timeout. */
  readonly settledAfter: Micros;
}
