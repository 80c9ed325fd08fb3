import type { Range } from '../../sim/format/yaml/quantity.ts';
import type { RaftSettings, DiscoveryConfig, EvictionConfig } from './configuration-shape.ts';

/**
 * What a controller's YAML states. Durations are microseconds; what is absent was left out. A {@link Range} has two equal
 * ends in a controller's own file; in a scenario it is drawn from once for each seed.
 */
export interface ControllerConfiguration {
  readonly raft?: RaftSettings;
  readonly controller?: ControllerConfig;
  readonly discovery?: DiscoveryConfig;
  readonly eviction?: EvictionConfig;
  /** Where this controller can be reached: `ctrl.options.advertiseAddress`. Only a controller's own file has it. */
  readonly address?: string;
}

/** What a scenario states for one node: what need not be the same on all. */
export interface NodeConfiguration {
  readonly raft?: Pick<
    RaftSettings,
    'preferredLeader' | 'snapshotThreshold' | 'trailingLogs' | 'maxInflight' | 'maxPending'
  >;
}

/** What it says of a controller above Raft; the names are the articles' (requirement S1.7). */
export interface ControllerConfig {
  readonly heartbeat?: HeartbeatConfig;
  readonly state_sync_interval?: Range;
  readonly join?: JoinConfig;
}

/** How joins are timed (requirement S2.7). */
export interface JoinConfig {
  readonly timeout?: Range;
  readonly stepTimeout?: Range;
  readonly bindTimeout?: Range;
  readonly reservationTime?: Range;
}

/** How controllers watch each other. */
export interface HeartbeatConfig {
  readonly base_timeout?: Range;
  readonly dynamic_adjustment?: boolean;
  readonly interval?: Range;
}
