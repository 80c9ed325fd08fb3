import type { RaftOptions } from '../../core/raft/index.ts';
import type {
  ControllerConfiguration,
  DiscoveryConfig,
  EvictionConfig,
  NodeConfiguration,
  RaftSettings,
} from '../configuration/configuration-schema.ts';
import {
  CRITICAL_FACTOR,
  DEFAULT_VOTE_GUARD,
  HEARTBEATS_PER_TIMEOUT,
  exactRange,
} from '../configuration/defaults.ts';
import type { ControllerConfig } from '../configuration/settings.ts';
import { DEFAULTS } from '../file/defaults.ts';
import type { GeneratedRun } from '../generate/generated-run.ts';
import { memberName } from '../raft-cluster/system.ts';
import type { ControllerLayerSettings } from '../raft-cluster/system.ts';
import { nonEmpty, omitUndefined, optionalRange, optionalSection, rangeUnlessDefault } from './settings.ts';

/** Returns the settings that a run was generated with, without those that equal their defaults. */
export function frozenConfiguration({
  options,
  controller,
}: GeneratedRun): ControllerConfiguration | undefined {
  return optionalSection<ControllerConfiguration>({
    raft: nonEmpty({
      ...raftSettings(options, controller === undefined ? 'raft' : 'controllers'),
      ...(controller === undefined ? {} : watchSettings(controller, options)),
    }),
    controller: controller === undefined ? undefined : controllerSettings(controller),
    discovery: controller === undefined ? undefined : discoverySettings(controller),
    eviction: controller === undefined ? undefined : evictionSettings(controller),
  });
}

/** Returns the per-node settings that a run was generated with. */
export function frozenPerNode({
  perNode,
}: GeneratedRun): Readonly<Record<string, NodeConfiguration>> | undefined {
  if (perNode === undefined) return undefined;
  return Object.fromEntries(
    perNode.map(({ node, options, preferredLeader }) => {
      const { snapshotThreshold, trailingLogs, maxInflight, maxPending } = options;
      const raft = omitUndefined<NonNullable<NodeConfiguration['raft']>>({
        preferredLeader,
        snapshotThreshold: optionalRange(snapshotThreshold),
        trailingLogs: optionalRange(trailingLogs),
        maxInflight: optionalRange(maxInflight),
        maxPending: optionalRange(maxPending),
      });
      return [memberName(node), { raft }];
    }),
  );
}

function raftSettings(options: RaftOptions, system: keyof typeof DEFAULT_VOTE_GUARD): RaftSettings {
  const { raft } = DEFAULTS;
  const { voteGuard = 'timeout' } = options;
  const usualInterval = Math.round(options.heartbeatTimeout / HEARTBEATS_PER_TIMEOUT);
  return omitUndefined<RaftSettings>({
    electionTimeout: rangeUnlessDefault(options.electionTimeout, raft.electionTimeout),
    heartbeatTimeout: rangeUnlessDefault(options.heartbeatTimeout, raft.heartbeatTimeout),
    voteGuard: voteGuard === DEFAULT_VOTE_GUARD[system] ? undefined : voteGuard,
    leaderLeaseTimeout: rangeUnlessDefault(options.leaderLeaseTimeout, options.heartbeatTimeout),
    heartbeatInterval: rangeUnlessDefault(options.heartbeatInterval, usualInterval),
    clockDriftBound: options.clockDriftPpm === raft.clockDriftPpm ? undefined : options.clockDriftPpm,
    reads: options.reads === raft.reads ? undefined : options.reads,
    maxAppendEntries: rangeUnlessDefault(options.maxAppendEntries, raft.maxAppendEntries),
    maxInflight: rangeUnlessDefault(options.maxInflight, raft.maxInflight),
    snapshotThreshold: rangeUnlessDefault(options.snapshotThreshold, raft.snapshotThreshold),
    trailingLogs: rangeUnlessDefault(options.trailingLogs, raft.trailingLogs),
    maxPending: rangeUnlessDefault(options.maxPending, raft.maxPending),
    maxSessions: rangeUnlessDefault(options.maxSessions, raft.maxSessions),
    maxApplyBatch: rangeUnlessDefault(options.maxApplyBatch, raft.maxApplyBatch),
    applyDelay: rangeUnlessDefault(options.applyDelay, raft.applyDelay),
  });
}

function watchSettings(
  { leaderless }: ControllerLayerSettings,
  { electionTimeout }: RaftOptions,
): RaftSettings {
  const { warnAfter, criticalAfter, settledAfter } = leaderless;
  return omitUndefined<
    Pick<RaftSettings, 'warnWhenLeaderlessFor' | 'criticalWhenLeaderlessFor' | 'leaderlessEndsAfter'>
  >({
    warnWhenLeaderlessFor: rangeUnlessDefault(warnAfter, DEFAULTS.controller.leaderless.warnAfter),
    criticalWhenLeaderlessFor: rangeUnlessDefault(criticalAfter, CRITICAL_FACTOR * warnAfter),
    leaderlessEndsAfter: rangeUnlessDefault(settledAfter, electionTimeout),
  });
}

function controllerSettings({
  heartbeat,
  stateSyncInterval,
  join,
  forwarding = false,
}: ControllerLayerSettings): ControllerConfig | undefined {
  const { controller } = DEFAULTS;
  const { interval, baseTimeout, dynamicAdjustment } = heartbeat;
  const adjusts = controller.heartbeat.dynamicAdjustment === dynamicAdjustment;
  return optionalSection<ControllerConfig>({
    heartbeat: optionalSection<NonNullable<ControllerConfig['heartbeat']>>({
      interval: rangeUnlessDefault(interval, controller.heartbeat.interval),
      base_timeout: rangeUnlessDefault(baseTimeout, controller.heartbeat.baseTimeout),
      dynamic_adjustment: adjusts ? undefined : dynamicAdjustment,
    }),
    state_sync_interval: rangeUnlessDefault(stateSyncInterval, controller.stateSyncInterval),
    join: optionalSection<NonNullable<ControllerConfig['join']>>({
      timeout: rangeUnlessDefault(join.timeout, controller.join.timeout),
      stepTimeout: rangeUnlessDefault(join.stepTimeout, controller.join.stepTimeout),
      bindTimeout: rangeUnlessDefault(join.bindTimeout, controller.join.bindTimeout),
      reservationTime: rangeUnlessDefault(join.reservationTime, controller.join.reservationTime),
    }),
    // It is always stated, because its default differs between shrunk scenarios and others.
    forwarding,
  });
}

function discoverySettings({ bootstrapExpect, retry }: ControllerLayerSettings): DiscoveryConfig | undefined {
  const { controller } = DEFAULTS;
  return optionalSection<Pick<DiscoveryConfig, 'bootstrapExpect' | 'retry'>>({
    bootstrapExpect: rangeUnlessDefault(bootstrapExpect, 0),
    retry: optionalSection<NonNullable<DiscoveryConfig['retry']>>({
      min: rangeUnlessDefault(retry.min, controller.retry.min),
      max: rangeUnlessDefault(retry.max, controller.retry.max),
    }),
  });
}

function evictionSettings({ eviction }: ControllerLayerSettings): EvictionConfig | undefined {
  return optionalSection<EvictionConfig>({
    after: eviction.after === null ? undefined : exactRange(eviction.after),
    minVoters: rangeUnlessDefault(eviction.minimumVoters, DEFAULTS.controller.eviction.minimumVoters),
  });
}
