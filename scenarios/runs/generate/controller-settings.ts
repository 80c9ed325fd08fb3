import type { RaftOptions } from '../../../core/raft/index.ts';
import type { Range } from '../../../sim/format/yaml/quantity.ts';
import { SECOND, MILLISECOND } from '../../../sim/index.ts';
import type { Streams } from '../../../sim/index.ts';
import { DEFAULTS } from '../../input/file/defaults.ts';
import type { Scenario } from '../../input/file/scenario.ts';
import type { ControllerLayerSettings } from '../../nodes/raft-cluster/system.ts';
import { intIn } from './random-values.ts';
import type { ClusterSize } from './cluster-size.ts';
import { generateSettings } from './table-settings.ts';

/** The maximum number of nodes in a cluster. */
const MAX_NODES = 101;

/** Draws the controllers' settings above Raft. */
export function generateController(
  scenario: Scenario,
  streams: Streams,
  options: Partial<RaftOptions>,
  { voters, spares }: Pick<ClusterSize, 'voters' | 'spares'>,
): ControllerLayerSettings {
  const drawn = drawFromSharedStream(scenario, streams);
  const ofSwarm =
    scenario.chaos?.swarm === true ? generateSwarmSettings(streams, voters, voters + spares) : undefined;
  const { controller, preferredLeader } = generateSettings(scenario, streams, 'controllers', {
    drawn: { options, controller: drawn },
    ofSwarm: { controller: ofSwarm },
  });
  const { leaderless } = controller;
  return {
    ...controller,
    leaderless: {
      ...leaderless,
      criticalAfter: Math.max(leaderless.criticalAfter, leaderless.warnAfter + SECOND),
    },
    preferredLeaders:
      drawn.preferredLeaders ?? (preferredLeader === true ? MAX_NODES : (ofSwarm?.preferredLeaders ?? 0)),
  };
}

/** Draws the stated ranges that share one stream. */
function drawFromSharedStream({ cluster }: Scenario, streams: Streams) {
  const { raft, controller, discovery, eviction } = cluster?.config ?? {};
  const { heartbeat, join } = controller ?? {};
  const stream = streams.stream('draw/controller');
  const draw = (range: Range | undefined): number | undefined => range && intIn(stream, range);
  const thresholds = {
    warnAfter: draw(raft?.warnWhenLeaderlessFor),
    criticalAfter: draw(raft?.criticalWhenLeaderlessFor),
  };
  return {
    retry: { min: draw(discovery?.retry?.min), max: draw(discovery?.retry?.max) },
    heartbeat: { interval: draw(heartbeat?.interval), baseTimeout: draw(heartbeat?.base_timeout) },
    stateSyncInterval: draw(controller?.state_sync_interval),
    leaderless: { ...thresholds, settledAfter: draw(raft?.leaderlessEndsAfter) },
    join: {
      timeout: draw(join?.timeout),
      stepTimeout: draw(join?.stepTimeout),
      bindTimeout: draw(join?.bindTimeout),
      reservationTime: draw(join?.reservationTime),
    },
    preferredLeaders: draw(cluster?.preferredLeaders),
    eviction: { after: draw(eviction?.after), minimumVoters: draw(eviction?.minVoters) },
    bootstrapExpect: draw(discovery?.bootstrapExpect),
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
  'heartbeat' | 'stateSyncInterval' | 'preferredLeaders' | 'bootstrapExpect' | 'eviction'
> & { readonly leaderless: { readonly warnAfter: number } };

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
  const { heartbeat, stateSyncInterval, eviction } = DEFAULTS.controller;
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
    leaderless: { warnAfter },
    preferredLeaders: prefers ? preferred : 0,
    bootstrapExpect: bootstraps ? expected : 0,
  };
}
