import { MILLISECOND, SECOND } from '../../../sim/index.ts';
import type { Micros, Stream, Streams } from '../../../sim/index.ts';
import type { ScenarioAction, Scenario } from '../../input/file/scenario.ts';
import type { FaultContext } from './fault-context.ts';
import { generateFigureEight } from './fault-sequences.ts';
import type { Overrides } from './generated-run.ts';
import { drawMultiple, pickWeighted } from './random-values.ts';
import type {
  ClusterSettings,
  NetworkSettings,
  WorkloadSettings,
  ChaosSettings,
} from '../../input/file/section-schemas.ts';
import type { RaftSettings } from '../../input/configuration/configuration-schema.ts';

/**
 * A combination of settings and faults that matter only together, and that independent draws would rarely
 * produce.
 */
export interface Situation {
  /** The situation's settings, which apply wherever the file states none. */
  readonly cluster?: Omit<ClusterSettings, 'config'>;
  readonly config?: ClusterSettings['config'];
  readonly raft?: RaftSettings;
  readonly network?: NetworkSettings;
  readonly workload?: WorkloadSettings;
  readonly chaos?: ChaosSettings;
  /** Set if the actions remove members, so that the fault budget must allow for that. */
  readonly removes?: true;
  /** Generates the situation's own actions from a given time on, in addition to the chaos. */
  readonly actions?: (context: FaultContext, at: Micros, stream: Stream) => readonly ScenarioAction[];
}

const WRITES = { put: 4, cas: 2, get: 1 };

const SITUATIONS = {
  none: {},
  /**
   * The situation in which leaders fail while members are still applying old entries: logs are long, applying
   * is slow, and followers restart.
   */
  replay: {
    raft: {
      snapshotThreshold: [200, 1_000],
      maxApplyBatch: [1, 1],
      applyDelay: [6 * MILLISECOND, 10 * MILLISECOND],
    },
    workload: { rate: [15, 25], mix: WRITES },
    actions: generateFailuresDuringReplay,
  },
  /**
   * The situation in which one member is replaced while another is unreachable, and the rest are still a
   * majority.
   */
  replacement: { cluster: { nodes: [4, 5] }, removes: true, actions: generateUnseenReplacement },
  /**
   * The situation in which members take a snapshot after every one to three entries while many clients write.
   */
  compaction: {
    raft: { snapshotThreshold: [1, 3], trailingLogs: [0, 2] },
    workload: { clients: [4, 8], rate: [20, 25], bursts: 0.4, mix: WRITES },
  },
  /** The situation in which messages arrive twice and overtake each other while many clients write. */
  stragglers: {
    network: { latency: [0, 120 * MILLISECOND], duplicate: [0.1, 0.2], order: 'any' },
    workload: { clients: [4, 8], rate: [10, 25], mix: WRITES },
  },
} as const satisfies Record<string, Situation>;

/** The situations for controllers only. Each defines its own cluster and chaos. */
const CONTROLLER_SITUATIONS = {
  /**
   * The situation in which blank controllers compete to bootstrap the cluster, and are cut off or crash
   * meanwhile.
   */
  bootstrap: {
    cluster: { nodes: [3, 5], spares: [0, 0], starts: [0, 5 * SECOND] },
    config: {
      discovery: { bootstrapExpect: [3, 3], retry: { min: [SECOND, SECOND], max: [2 * SECOND, 4 * SECOND] } },
    },
    network: { latency: [50 * MILLISECOND, SECOND] },
    workload: { clients: [1, 1], rate: [1, 1] },
    chaos: {
      every: [SECOND / 2, 4 * SECOND],
      lasts: [SECOND, 30 * SECOND],
      kinds: { isolate: 2, partition: 4, cut: 2, crash: 3, pause: 1 },
    },
  },
  /**
   * The situation in which nodes are joined, removed and joined again, and joins are interrupted at each
   * step.
   */
  joins: {
    cluster: { nodes: [3, 5], spares: [2, 3] },
    config: {
      controller: { join: { stepTimeout: [SECOND, 5 * SECOND], bindTimeout: [4 * SECOND, 15 * SECOND] } },
    },
    network: { latency: [10 * MILLISECOND, 100 * MILLISECOND] },
    workload: { clients: [1, 1], rate: [1, 1] },
    chaos: {
      every: [SECOND / 2, 4 * SECOND],
      kinds: { joinTrial: 12, remove: 4, isolate: 2, partition: 1, crash: 1, pause: 1, transfer: 1 },
    },
  },
  /**
   * The situation in which members stay away until they are evicted, while others join or are replaced, and
   * catch up slowly or by a snapshot.
   */
  turnover: {
    cluster: { nodes: [4, 5], spares: [1, 2] },
    config: { eviction: { after: [10 * SECOND, 15 * SECOND] } },
    raft: { snapshotThreshold: [3, 10], trailingLogs: [0, 2] },
    network: { latency: [10 * MILLISECOND, 100 * MILLISECOND] },
    workload: { clients: [2, 2], rate: [3, 3], mix: WRITES },
    chaos: {
      every: [2 * SECOND, 8 * SECOND],
      lasts: [SECOND, 30 * SECOND],
      kinds: { joinTrial: 6, promote: 3, demote: 2, remove: 1, isolate: 1, crash: 1 },
    },
    removes: true,
    actions: (context, at, stream) =>
      stream.pick([generateUnseenReplacement, generateStalledPromotion])(context, at, stream),
  },
  /**
   * The situation in which each leader fails before it has led for long enough to end a leaderless period.
   */
  flapping: {
    cluster: { nodes: [3, 3] },
    raft: {
      electionTimeout: [4 * SECOND, 6 * SECOND],
      heartbeatTimeout: [SECOND, 2 * SECOND],
      warnWhenLeaderlessFor: [10 * SECOND, 15 * SECOND],
    },
    network: { latency: [MILLISECOND, 30 * MILLISECOND] },
    workload: { clients: [1, 1], rate: [1, 1] },
    chaos: {
      every: [SECOND, 4 * SECOND],
      lasts: [SECOND, 6 * SECOND],
      kinds: { isolate: 4, flap: 3, cut: 2, crash: 2 },
      atLeader: 0.9,
    },
  },
} as const satisfies Record<string, Situation>;

/**
 * Draws the seed's situation: a preset combination of settings and faults that independent draws would rarely
 * produce. Only a swarm scenario that does not specify its kinds of fault gets one.
 */
export function generateSituation(
  { chaos, system, cluster }: Scenario,
  streams: Streams,
  { nodes }: Overrides,
): Situation {
  if (chaos?.swarm !== true || chaos.kinds !== undefined) return SITUATIONS.none;
  const stream = streams.stream('draw/swarm/situation-of-controllers');
  if (system === 'controllers' && cluster === undefined && nodes === undefined && stream.chance(0.6))
    return stream.pick(Object.values(CONTROLLER_SITUATIONS));
  return SITUATIONS[
    pickWeighted(streams.stream('draw/swarm/situation'), [
      ['none', 10],
      ['replay', 1],
      ['replacement', 1],
      ['compaction', 1],
      ['stragglers', 1],
    ])
  ];
}

/**
 * Returns the scenario with the settings of a situation (a preset combination of settings and faults) as its
 * defaults. A situation that keeps the swarm's random faults has many events per second, so its duration is
 * limited to the short end of the range.
 */
export function inSituation(scenario: Scenario, situation: Situation): Scenario {
  if (situation === SITUATIONS.none) return scenario;
  const { cluster, network, workload, duration } = scenario;
  const raft = { ...situation.raft, ...cluster?.config?.raft };
  return {
    ...scenario,
    cluster: { ...situation.cluster, ...cluster, config: { ...situation.config, ...cluster?.config, raft } },
    chaos: { ...situation.chaos, ...scenario.chaos },
    network: { ...situation.network, ...network },
    workload: { ...situation.workload, ...workload },
    ...(duration !== undefined &&
      situation.chaos === undefined && { duration: [duration[0], Math.min(duration[1], 2 * duration[0])] }),
  };
}

/** Generates a situation's actions repeatedly throughout the chaos phase. */
export function generateSituationActions(context: FaultContext, { actions }: Situation): ScenarioAction[] {
  if (actions === undefined) return [];
  const stream = context.streams.stream('draw/plan/situation');
  const all: ScenarioAction[] = [];
  for (
    let at = drawMultiple(stream, context.end, 0.1, 0.4);
    at < context.end;
    at += drawMultiple(stream, context.scale, 8, 16)
  ) {
    all.push(...actions(context, at, stream));
  }
  return all;
}

/**
 * Generates restarts of followers, which replay their logs from the snapshot, while one leader after another
 * fails.
 */
function generateFailuresDuringReplay(
  context: FaultContext,
  at: Micros,
  stream: Stream,
): readonly ScenarioAction[] {
  const { heartbeatInterval, latency } = context.timing;
  const down = drawMultiple(stream, heartbeatInterval, 0.1, 1);
  const restarts = context.voters.slice(1).map((_, i): ScenarioAction => {
    return { at: at + i, fault: { kind: 'crash', node: '@follower', for: down } };
  });
  const caughtUpAt = at + down + drawMultiple(stream, heartbeatInterval + latency[1], 1, 2);
  return [...restarts, ...generateFigureEight(context, caughtUpAt, stream)];
}

/**
 * Generates a replacement that a third member misses: another member is removed, and returns under the same
 * name with a blank disk.
 */
function generateUnseenReplacement(
  context: FaultContext,
  at: Micros,
  stream: Stream,
): readonly ScenarioAction[] {
  const candidates = [...context.losable, ...context.expendable.slice(context.leadersExpendable)];
  if (candidates.length === 0 || context.voters.length < 3) return [];
  const node = stream.pick(candidates);
  const third = stream.pick(context.voters.filter((voter) => voter !== node));
  const kind = stream.pick(['isolate', 'crash', 'pause'] as const);
  const step = drawMultiple(stream, context.scale, 0.5, 1.2);
  return [
    { at, fault: { kind, node: third, for: drawMultiple(stream, step, 4, 6) } },
    { at: at + step, operator: { kind: 'remove', node } },
    { at: at + 2 * step, fault: { kind: 'diskWipe', node: '@removed', for: Math.round(step / 4) } },
    { at: at + 3 * step, operator: { kind: 'join', node } },
  ];
}

/** Generates the promotion of a learner that is cut off, and therefore never catches up. */
function generateStalledPromotion(
  context: FaultContext,
  at: Micros,
  stream: Stream,
): readonly ScenarioAction[] {
  if (context.dismissible.length === 0) return [];
  const node = stream.pick(context.dismissible);
  return [
    { at, fault: { kind: 'start', node } },
    { at: at + 1, operator: { kind: 'join', node, as: 'learner' } },
    { at: at + 4 * SECOND, operator: { kind: 'demote', node } },
    { at: at + 6 * SECOND, fault: { kind: 'isolate', node, for: drawMultiple(stream, SECOND, 5, 30) } },
    { at: at + 8 * SECOND, operator: { kind: 'promote', node } },
  ];
}
