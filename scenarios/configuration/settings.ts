import type { Range } from '../../sim/format/yaml/quantity.ts';

/** The settings of a controller above Raft. The names are those of the articles (requirement S1.7). */
export interface ControllerConfig {
  readonly heartbeat?: HeartbeatConfig;
  readonly state_sync_interval?: Range;
  readonly join?: JoinConfig;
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
