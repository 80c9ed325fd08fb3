import type { Range } from '../../sim/format/yaml/quantity.ts';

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
