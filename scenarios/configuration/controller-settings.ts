import type { ControllerSettings, DiscoverySettings } from '../../core/controller/index.ts';
import { ifDefined } from '../../sim/format/yaml/if-defined.ts';
import type { ControllerConfiguration } from './configuration-schema.ts';
import { CONTROLLER_DEFAULTS, withDefaults } from './defaults.ts';

/** The settings that a controller's own file determines. The rest depends on where the controller runs. */
export interface StatedSettings {
  readonly controller: Omit<ControllerSettings, 'address' | 'discovery'>;
  readonly discovery: Pick<DiscoverySettings, 'bootstrapExpect' | 'retry'>;
  /** Addresses of other controllers. */
  readonly seeds: readonly string[];
}

/**
 * Returns the settings of a live controller with this configuration. Unless the file says otherwise, reads do
 * not rely on a lease, because a real machine can be suspended, elections follow the core's faster rule, and
 * followers refuse clients.
 */
export function controllerSettings(configuration: ControllerConfiguration): StatedSettings {
  const { raft, controller, discovery, eviction } = withDefaults(configuration);
  const { gossip, joinAs, join, operate, preference, version } = CONTROLLER_DEFAULTS;
  const { retry } = CONTROLLER_DEFAULTS;
  return {
    controller: {
      raft: {
        heartbeatInterval: raft.heartbeatInterval[0],
        heartbeatTimeout: raft.heartbeatTimeout[0],
        ...ifDefined('voteGuard', raft.voteGuard),
        electionTimeout: raft.electionTimeout[0],
        leaderLeaseTimeout: raft.leaderLeaseTimeout[0],
        clockDriftPpm: raft.clockDriftBound,
        reads: configuration.raft?.reads ?? 'read-index',
        maxAppendEntries: raft.maxAppendEntries[0],
        maxInflight: raft.maxInflight[0],
        snapshotThreshold: raft.snapshotThreshold[0],
        trailingLogs: raft.trailingLogs[0],
        maxPending: raft.maxPending[0],
        maxSessions: raft.maxSessions[0],
        maxApplyBatch: raft.maxApplyBatch[0],
        applyDelay: raft.applyDelay[0],
      },
      heartbeat: {
        interval: controller.heartbeat.interval[0],
        baseTimeout: controller.heartbeat.base_timeout[0],
        dynamicAdjustment: controller.heartbeat.dynamic_adjustment,
      },
      stateSyncInterval: controller.state_sync_interval[0],
      leaderless: {
        warnAfter: raft.warnWhenLeaderlessFor[0],
        criticalAfter: raft.criticalWhenLeaderlessFor[0],
        settledAfter: raft.leaderlessEndsAfter[0],
      },
      gossip,
      joinAs,
      join: {
        ...join,
        timeout: controller.join.timeout[0],
        stepTimeout: controller.join.stepTimeout[0],
        bindTimeout: controller.join.bindTimeout[0],
        reservationTime: controller.join.reservationTime[0],
      },
      operate,
      eviction: { after: eviction.after?.[0] ?? null, minimumVoters: eviction.minVoters[0] },
      preferredLeader: raft.preferredLeader,
      preference,
      ...ifDefined('forwarding', controller.forwarding),
      version,
    },
    discovery: {
      bootstrapExpect: discovery.bootstrapExpect[0],
      retry: { min: discovery.retry.min?.[0] ?? retry.min, max: discovery.retry.max?.[0] ?? retry.max },
    },
    seeds: discovery.seeds ?? [],
  };
}
