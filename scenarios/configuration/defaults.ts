import {
  DEFAULT_JOIN_TIMES,
  DEFAULT_OPERATE_TIMES,
  DEFAULT_PREFERENCE,
  GOSSIP_DEFAULTS,
} from '../../core/controller/index.ts';
import { RAFT_DEFAULTS } from '../../core/raft/index.ts';
import type { RaftOptions } from '../../core/raft/index.ts';
import type { Range } from '../../sim/format/yaml/quantity.ts';
import { MILLISECOND, MINUTE, SECOND } from '../../sim/index.ts';
import type { Micros } from '../../sim/index.ts';
import type { ControllerLayerSettings } from '../raft-cluster/system.ts';
import type {
  ControllerConfiguration,
  DiscoveryConfig,
  EvictionConfig,
  RaftSettings,
} from './configuration-schema.ts';
import type { HeartbeatConfig, JoinConfig } from './settings.ts';

export { RAFT_DEFAULTS };

/**
 * The default settings of a controller. They are the values that the requirements specify (see
 * `docs/examples/articles.yaml`), and otherwise OpenZiti's.
 */
export const CONTROLLER_DEFAULTS: ControllerLayerSettings = {
  heartbeat: { interval: 250 * MILLISECOND, baseTimeout: 2 * SECOND, dynamicAdjustment: true },
  stateSyncInterval: 5 * SECOND,
  leaderless: { warnAfter: MINUTE, criticalAfter: 5 * MINUTE, settledAfter: 5 * SECOND },
  gossip: GOSSIP_DEFAULTS,
  joinAs: 'voter',
  join: DEFAULT_JOIN_TIMES,
  operate: DEFAULT_OPERATE_TIMES,
  eviction: { after: null, minimumVoters: 3 },
  preferredLeaders: 0,
  preference: DEFAULT_PREFERENCE,
  bootstrapExpect: 0,
  retry: { min: SECOND, max: MINUTE },
  version: 'v2.0.0',
};

/** The default ratio of the critical leaderless threshold to the warning threshold. */
export const CRITICAL_FACTOR = 5;

/** The default number of a leader's heartbeats within one heartbeat timeout. */
export const HEARTBEATS_PER_TIMEOUT = 10;

/** A rule for how long a member ignores candidates. */
export type VoteGuardRule = NonNullable<RaftOptions['voteGuard']>;

/**
 * The default rule of each simulated system. Controllers stand for OpenZiti's, and so follow hashicorp/raft. Plain
 * members are those of `lockstep/raft`.
 */
export const DEFAULT_VOTE_GUARD = {
  controllers: 'known-leader',
  raft: 'timeout',
} as const satisfies Record<string, VoteGuardRule>;

/** A controller's configuration with the defaults filled in for all omitted keys. */
export interface CompleteConfiguration extends ControllerConfiguration {
  /** `voteGuard` is not filled in, because its default differs between simulated and live controllers. */
  readonly raft: RaftSettings & Required<Omit<RaftSettings, 'voteGuard'>>;
  readonly controller: {
    readonly heartbeat: Required<HeartbeatConfig>;
    readonly state_sync_interval: Range;
    readonly join: Required<JoinConfig>;
    /** It is not filled in, for the same reason as `voteGuard`. */
    readonly forwarding?: boolean;
  };
  readonly discovery: DiscoveryConfig & Required<Pick<DiscoveryConfig, 'bootstrapExpect' | 'retry'>>;
  /**
   * The settings for removing unreachable members automatically. If `after` is omitted, no member is ever
   * evicted.
   */
  readonly eviction: EvictionConfig & Required<Pick<EvictionConfig, 'minVoters'>>;
}

/** Fills in the defaults of a controller's configuration. They are OpenZiti's values for omitted keys. */
export function withDefaults(stated: ControllerConfiguration): CompleteConfiguration {
  const heartbeatTimeout = stated.raft?.heartbeatTimeout ?? exactRange(RAFT_DEFAULTS.heartbeatTimeout);
  const lease = stated.raft?.leaderLeaseTimeout ?? exactRange(RAFT_DEFAULTS.leaderLeaseTimeout);
  const warn = stated.raft?.warnWhenLeaderlessFor ?? exactRange(CONTROLLER_DEFAULTS.leaderless.warnAfter);
  const { heartbeat, join, retry, eviction, bootstrapExpect } = CONTROLLER_DEFAULTS;
  const shortest = stated.discovery?.retry?.min ?? exactRange(retry.min);
  return {
    ...stated,
    raft: {
      electionTimeout: exactRange(RAFT_DEFAULTS.electionTimeout),
      leaderLeaseTimeout: lease,
      heartbeatInterval: exactRange(defaultInterval(heartbeatTimeout[0], lease[0])),
      clockDriftBound: RAFT_DEFAULTS.clockDriftPpm,
      reads: RAFT_DEFAULTS.reads,
      maxAppendEntries: exactRange(RAFT_DEFAULTS.maxAppendEntries),
      maxInflight: exactRange(RAFT_DEFAULTS.maxInflight),
      snapshotThreshold: exactRange(RAFT_DEFAULTS.snapshotThreshold),
      trailingLogs: exactRange(RAFT_DEFAULTS.trailingLogs),
      maxPending: exactRange(RAFT_DEFAULTS.maxPending),
      maxSessions: exactRange(RAFT_DEFAULTS.maxSessions),
      maxApplyBatch: exactRange(RAFT_DEFAULTS.maxApplyBatch),
      applyDelay: exactRange(RAFT_DEFAULTS.applyDelay),
      preferredLeader: false,
      criticalWhenLeaderlessFor: exactRange(CRITICAL_FACTOR * warn[0]),
      leaderlessEndsAfter: stated.raft?.electionTimeout ?? exactRange(RAFT_DEFAULTS.electionTimeout),
      ...stated.raft,
      heartbeatTimeout,
      warnWhenLeaderlessFor: warn,
    },
    controller: {
      ...stated.controller,
      heartbeat: {
        base_timeout: exactRange(heartbeat.baseTimeout),
        dynamic_adjustment: heartbeat.dynamicAdjustment,
        interval: exactRange(heartbeat.interval),
        ...stated.controller?.heartbeat,
      },
      state_sync_interval:
        stated.controller?.state_sync_interval ?? exactRange(CONTROLLER_DEFAULTS.stateSyncInterval),
      join: {
        timeout: exactRange(join.timeout),
        stepTimeout: exactRange(join.stepTimeout),
        bindTimeout: exactRange(join.bindTimeout),
        reservationTime: exactRange(join.reservationTime),
        ...stated.controller?.join,
      },
    },
    discovery: {
      bootstrapExpect: exactRange(bootstrapExpect),
      ...stated.discovery,
      // The maximum backoff is at least twice the minimum, whatever the file states.
      retry: {
        min: shortest,
        max: exactRange(Math.max(stated.discovery?.retry?.max?.[0] ?? retry.max, 2 * shortest[0])),
      },
    },
    eviction: { minVoters: exactRange(eviction.minimumVoters), ...stated.eviction },
  };
}

/** Returns a tenth of the heartbeat timeout, or half of the lease if the lease would expire within that. */
function defaultInterval(heartbeatTimeout: Micros, lease: Micros): Micros {
  const usual = Math.round(heartbeatTimeout / HEARTBEATS_PER_TIMEOUT);
  return Math.max(1, usual < lease ? usual : Math.floor(lease / 2));
}

/** Returns the range that contains only this value. */
export function exactRange(value: number): Range {
  return [value, value];
}
