import { SECOND, MILLISECOND } from '../../sim/index.ts';
import type { Stream, Streams } from '../../sim/index.ts';
import { CRITICAL_FACTOR } from '../configuration/defaults.ts';
import { DEFAULTS } from '../file/defaults.ts';
import type { JoinConfig } from '../configuration/settings.ts';
import type { Scenario } from '../file/scenario.ts';
import type { AboveRaft } from '../raft-cluster/system.ts';
import { valueOf, intIn } from './random-values.ts';
import type { Size } from './cluster-size.ts';
import type { Timing } from './raft-timing.ts';

/** As many nodes as a cluster can have. */
const EVERYBODY = 101;

/** Draws what controllers do above Raft; undefined for plain Raft members. */
export function generateController(
  scenario: Scenario,
  streams: Streams,
  timing: Timing,
  { voters, spares }: Pick<Size, 'voters' | 'spares'>,
): AboveRaft | undefined {
  if (!isOfControllers(scenario, streams)) return undefined;
  const defaults = {
    ...DEFAULTS.controller,
    ...(scenario.chaos?.swarm === true ? generateSwarmed(streams, voters, voters + spares) : {}),
  };
  const config = scenario.cluster?.config;
  const heartbeat = config?.controller?.heartbeat;
  const stream = streams.stream('draw/controller');
  const warnAfter = valueOf(stream, config?.raft?.warnWhenLeaderlessFor, () => defaults.leaderless.warnAfter);
  const critical = valueOf(
    stream,
    config?.raft?.criticalWhenLeaderlessFor,
    () => CRITICAL_FACTOR * warnAfter,
  );
  const { retry } = defaults;
  const min = valueOf(stream, config?.discovery?.retry?.min, () => retry.min);
  const max = valueOf(stream, config?.discovery?.retry?.max, () => retry.max);
  const sync = config?.controller?.state_sync_interval;
  return {
    heartbeat: {
      interval: valueOf(stream, heartbeat?.interval, () => defaults.heartbeat.interval),
      baseTimeout: valueOf(stream, heartbeat?.base_timeout, () => defaults.heartbeat.baseTimeout),
      dynamicAdjustment: heartbeat?.dynamic_adjustment ?? defaults.heartbeat.dynamicAdjustment,
    },
    stateSyncInterval: valueOf(stream, sync, () => defaults.stateSyncInterval),
    leaderless: {
      warnAfter,
      criticalAfter: Math.max(critical, warnAfter + SECOND),
      settledAfter: valueOf(stream, config?.raft?.leaderlessEndsAfter, () => timing.electionTimeout),
    },
    gossip: defaults.gossip,
    joinAs: defaults.joinAs,
    join: generateJoinTimes(stream, config?.controller?.join),
    operate: defaults.operate,
    preferredLeaders: valueOf(stream, scenario.cluster?.preferredLeaders, () =>
      config?.raft?.preferredLeader === true ? EVERYBODY : defaults.preferredLeaders,
    ),
    preference: defaults.preference,
    eviction: {
      after:
        config?.eviction?.after === undefined
          ? defaults.eviction.after
          : intIn(stream, config.eviction.after),
      minimumVoters: valueOf(stream, config?.eviction?.minVoters, () => defaults.eviction.minimumVoters),
    },
    bootstrapExpect: valueOf(stream, config?.discovery?.bootstrapExpect, () => defaults.bootstrapExpect),
    retry: { min, max: Math.max(max, 2 * min) },
    version: defaults.version,
  };
}

function generateJoinTimes(stream: Stream, stated: JoinConfig | undefined): AboveRaft['join'] {
  const { join } = DEFAULTS.controller;
  return {
    timeout: valueOf(stream, stated?.timeout, () => join.timeout),
    retryInterval: join.retryInterval,
    stepTimeout: valueOf(stream, stated?.stepTimeout, () => join.stepTimeout),
    bindTimeout: valueOf(stream, stated?.bindTimeout, () => join.bindTimeout),
    reservationTime: valueOf(stream, stated?.reservationTime, () => join.reservationTime),
    standingInterval: join.standingInterval,
  };
}

/**
 * Whether this run's members are controllers: where either may be simulated, one seed in seven has them. Their runs take three
 * times as long, and find bugs of Raft no more often.
 */
function isOfControllers({ system }: Scenario, streams: Streams): boolean {
  return system === 'either' ? !streams.stream('draw/system').chance(0.85) : system === 'controllers';
}

/** What a swarm varies of a controller where the file says nothing. */
type Swarmed = Pick<
  AboveRaft,
  'heartbeat' | 'stateSyncInterval' | 'leaderless' | 'preferredLeaders' | 'bootstrapExpect' | 'eviction'
>;

/**
 * Draws what a swarm varies of controllers. Most keep the articles' settings, for whose sake the bounds are promised; a few
 * runs begin with blank nodes that found the cluster themselves: more than half of all there are, spares included, since
 * one cluster is promised to no more than that, and never more than are started. Their leaders evict nobody: those evicted are
 * wiped, and could found another cluster.
 */
function generateSwarmed(streams: Streams, voters: number, nodes: number): Swarmed {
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
  const founds = stream.chance(0.15) && majority <= voters;
  const expected = intIn(stream, [Math.min(majority, voters), voters]);
  const evicts = stream.chance(0.25);
  const after = intIn(stream, [10 * SECOND, 60 * SECOND]);
  const minimumVoters = intIn(stream, [1, Math.max(1, voters)]);
  return {
    eviction: evicts && !founds ? { after, minimumVoters } : eviction,
    heartbeat: documented ? heartbeat : { interval, baseTimeout, dynamicAdjustment },
    stateSyncInterval: documented ? stateSyncInterval : sync,
    leaderless: { ...leaderless, warnAfter },
    preferredLeaders: prefers ? preferred : 0,
    bootstrapExpect: founds ? expected : 0,
  };
}
