import { storedFailure } from '../../sim/format/scenario/stored-failure.ts';
import { SECOND, MILLISECOND } from '../../sim/index.ts';
import type { Stream, Streams } from '../../sim/index.ts';
import { CRITICAL_FACTOR } from '../configuration/defaults.ts';
import { DEFAULTS } from '../file/defaults.ts';
import type { JoinConfig } from '../configuration/settings.ts';
import type { Scenario } from '../file/scenario.ts';
import type { ControllerLayerSettings } from '../raft-cluster/system.ts';
import { statedOr, intIn } from './random-values.ts';
import type { ClusterSize } from './cluster-size.ts';
import type { Timing } from './raft-timing.ts';

/** The maximum number of nodes in a cluster. */
const MAX_NODES = 101;

/** Draws the controllers' settings above Raft. */
export function generateController(
  scenario: Scenario,
  streams: Streams,
  timing: Timing,
  { voters, spares }: Pick<ClusterSize, 'voters' | 'spares'>,
): ControllerLayerSettings {
  const defaults = {
    ...DEFAULTS.controller,
    ...(scenario.chaos?.swarm === true ? generateSwarmSettings(streams, voters, voters + spares) : {}),
  };
  const config = scenario.cluster?.config;
  const heartbeat = config?.controller?.heartbeat;
  const stream = streams.stream('draw/controller');
  const warnAfter = statedOr(
    stream,
    config?.raft?.warnWhenLeaderlessFor,
    () => defaults.leaderless.warnAfter,
  );
  const critical = statedOr(
    stream,
    config?.raft?.criticalWhenLeaderlessFor,
    () => CRITICAL_FACTOR * warnAfter,
  );
  const { retry } = defaults;
  const min = statedOr(stream, config?.discovery?.retry?.min, () => retry.min);
  const max = statedOr(stream, config?.discovery?.retry?.max, () => retry.max);
  const sync = config?.controller?.state_sync_interval;
  return {
    heartbeat: {
      interval: statedOr(stream, heartbeat?.interval, () => defaults.heartbeat.interval),
      baseTimeout: statedOr(stream, heartbeat?.base_timeout, () => defaults.heartbeat.baseTimeout),
      dynamicAdjustment: heartbeat?.dynamic_adjustment ?? defaults.heartbeat.dynamicAdjustment,
    },
    stateSyncInterval: statedOr(stream, sync, () => defaults.stateSyncInterval),
    leaderless: {
      warnAfter,
      criticalAfter: Math.max(critical, warnAfter + SECOND),
      settledAfter: statedOr(stream, config?.raft?.leaderlessEndsAfter, () => timing.electionTimeout),
    },
    gossip: defaults.gossip,
    joinAs: defaults.joinAs,
    join: generateJoinTimes(stream, config?.controller?.join),
    operate: defaults.operate,
    preferredLeaders: statedOr(stream, scenario.cluster?.preferredLeaders, () =>
      config?.raft?.preferredLeader === true ? MAX_NODES : defaults.preferredLeaders,
    ),
    preference: defaults.preference,
    eviction: {
      after:
        config?.eviction?.after === undefined
          ? defaults.eviction.after
          : intIn(stream, config.eviction.after),
      minimumVoters: statedOr(stream, config?.eviction?.minVoters, () => defaults.eviction.minimumVoters),
    },
    bootstrapExpect: statedOr(stream, config?.discovery?.bootstrapExpect, () => defaults.bootstrapExpect),
    retry: { min, max: Math.max(max, 2 * min) },
    // Shrinking states the setting, so a shrunk scenario without it comes from a release that had no forwarding.
    forwarding: config?.controller?.forwarding ?? storedFailure(scenario) === null,
    version: defaults.version,
  };
}

function generateJoinTimes(stream: Stream, stated: JoinConfig | undefined): ControllerLayerSettings['join'] {
  const { join } = DEFAULTS.controller;
  return {
    timeout: statedOr(stream, stated?.timeout, () => join.timeout),
    retryInterval: join.retryInterval,
    stepTimeout: statedOr(stream, stated?.stepTimeout, () => join.stepTimeout),
    bindTimeout: statedOr(stream, stated?.bindTimeout, () => join.bindTimeout),
    reservationTime: statedOr(stream, stated?.reservationTime, () => join.reservationTime),
    standingInterval: join.standingInterval,
  };
}

/**
 * Draws what this run's members are. With `system: either`, about one seed in seven has controllers,
 * because their runs take three times as long and find Raft bugs no more often.
 */
export function generateSystem({ system = 'raft' }: Scenario, streams: Streams): 'raft' | 'controllers' {
  if (system !== 'either') return system;
  return streams.stream('draw/system').chance(0.85) ? 'raft' : 'controllers';
}

/** The controller settings that a swarm varies if the file omits them. */
type SwarmSettings = Pick<
  ControllerLayerSettings,
  'heartbeat' | 'stateSyncInterval' | 'leaderless' | 'preferredLeaders' | 'bootstrapExpect' | 'eviction'
>;

/**
 * Draws the controller settings of a swarm scenario, whose seeds vary all omitted settings. Most runs keep
 * the default settings, for which the time bounds are guaranteed.
 *
 * A few runs start with blank nodes that bootstrap the cluster themselves. `bootstrapExpect` is then a
 * majority of all nodes including spares, because only that guarantees a single cluster, and at most the
 * number that are started. Such runs have no eviction, because evicted nodes are wiped and could bootstrap a
 * second cluster.
 */
function generateSwarmSettings(streams: Streams, voters: number, nodes: number): SwarmSettings {
  const stream = streams.stream('draw/controller/swarm');
  const { heartbeat, stateSyncInterval, leaderless, eviction } = DEFAULTS.controller;
  const documented = stream.chance(0.6);
  const interval = intIn(stream, [100 * MILLISECOND, SECOND]);
  const baseTimeout = intIn(stream, [4 * interval, 4 * interval + 4 * SECOND]);
  const dynamicAdjustment = stream.chance(0.8);
  const sync = intIn(stream, [SECOND, 20 * SECOND]);
  const warnAfter = intIn(stream, [10 * SECOND, 60 * SECOND]);
  const prefers = stream.chance(0.3);
  const preferred = intIn(stream, [1, voters]);
  const majority = Math.floor(nodes / 2) + 1;
  const bootstraps = stream.chance(0.15) && majority <= voters;
  const expected = intIn(stream, [Math.min(majority, voters), voters]);
  const evicts = stream.chance(0.25);
  const after = intIn(stream, [10 * SECOND, 60 * SECOND]);
  const minimumVoters = intIn(stream, [1, Math.max(1, voters)]);
  return {
    eviction: evicts && !bootstraps ? { after, minimumVoters } : eviction,
    heartbeat: documented ? heartbeat : { interval, baseTimeout, dynamicAdjustment },
    stateSyncInterval: documented ? stateSyncInterval : sync,
    leaderless: { ...leaderless, warnAfter },
    preferredLeaders: prefers ? preferred : 0,
    bootstrapExpect: bootstraps ? expected : 0,
  };
}
