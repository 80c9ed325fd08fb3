import type { Range } from '../../sim/format/yaml/quantity.ts';

/**
 * The settings in the `controller` section of a controller's file, which configure the layer above Raft
 * (requirement S1.7).
 */
export interface ControllerConfig {
  readonly heartbeat?: HeartbeatConfig;
  readonly state_sync_interval?: Range;
  readonly join?: JoinConfig;
  readonly forwarding?: boolean;
}

/** The timeouts of joins (requirement S2.7). */
export interface JoinConfig {
  readonly timeout?: Range;
  readonly stepTimeout?: Range;
  readonly bindTimeout?: Range;
  readonly reservationTime?: Range;
}

/** The settings of the heartbeats with which controllers monitor each other. */
export interface HeartbeatConfig {
  readonly base_timeout?: Range;
  readonly dynamic_adjustment?: boolean;
  readonly interval?: Range;
}
