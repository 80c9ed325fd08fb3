import type { RaftOptions } from '../../../core/raft/index.ts';
import type { Range } from '../../../sim/format/yaml/quantity.ts';
import { MILLISECOND, SECOND } from '../../../sim/index.ts';
import type { Micros, Stream, Streams } from '../../../sim/index.ts';
import { DEFAULTS } from '../../input/file/defaults.ts';
import type { Scenario } from '../../input/file/scenario.ts';
import { electionsWithin } from '../../properties/bounds.ts';
import { HEARTBEATS_PER_TIMEOUT } from '../../input/settings/table.ts';
import { generateSettings } from './table-settings.ts';
import { drawMultiple, intIn, pickWeighted, statedOr } from './random-values.ts';

/** The network's latencies and Raft's timing, which must be drawn together. Times are in microseconds. */
export interface Timing {
  /** One-way delay between members. */
  readonly latency: Range;
  readonly clientLatency: Range | undefined;
  readonly electionTimeout: Micros;
  readonly heartbeatTimeout: Micros;
  readonly leaderLeaseTimeout: Micros;
  readonly heartbeatInterval: Micros;
  readonly voteGuard: NonNullable<RaftOptions['voteGuard']>;
}

/**
 * Returns the approximate duration of a successful election, from the last contact with the old leader. The
 * times of generated faults are multiples of it.
 */
export function electionScale(timing: Timing): Micros {
  return 2 * timing.heartbeatTimeout + timing.electionTimeout;
}

/**
 * Returns the time within which a connected majority must have a leader with these timeouts (the property
 * leader-returns).
 */
export function leaderReturnsWithin(timing: Timing): Micros {
  return electionsWithin(timing, 2 * timing.latency[1]);
}

/**
 * Draws the timing of a run. The file's values take precedence. The rest are the defaults or, in a swarm,
 * values that suit the network.
 */
export function generateTiming(
  scenario: Scenario,
  streams: Streams,
  nodes: number,
  system: 'raft' | 'controllers',
): Timing {
  const raft = scenario.cluster?.config?.raft;
  const swarm = scenario.chaos?.swarm === true;
  const stream = streams.stream('draw/timing');
  const latency =
    scenario.network?.latency ?? (swarm ? swarmLatency(streams.stream('draw/latency')) : DEFAULTS.latency);
  const clientLatency =
    scenario.network?.clientLatency ??
    (swarm ? swarmClientLatency(streams.stream('draw/clients/latency'), latency) : undefined);
  const electionTimeout = statedOr(stream, raft?.electionTimeout, () =>
    swarm ? swarmElectionTimeout(stream, latency[1]) : DEFAULTS.raft.electionTimeout,
  );
  const heartbeatTimeout = statedOr(stream, raft?.heartbeatTimeout, () =>
    swarm ? swarmHeartbeatTimeout(stream, electionTimeout) : DEFAULTS.raft.heartbeatTimeout,
  );
  const leaseDrawn = statedOr(stream, raft?.leaderLeaseTimeout, () =>
    swarm ? swarmLease(stream, heartbeatTimeout) : heartbeatTimeout,
  );
  const leaderLeaseTimeout = Math.min(leaseDrawn, heartbeatTimeout);
  const intervalDrawn = statedOr(stream, raft?.heartbeatInterval, () =>
    swarm
      ? swarmInterval(stream, leaderLeaseTimeout, nodes)
      : Math.round(heartbeatTimeout / HEARTBEATS_PER_TIMEOUT),
  );
  const heartbeatInterval = Math.max(1, Math.min(intervalDrawn, Math.floor(leaderLeaseTimeout / 2)));
  const ofSwarm = swarm
    ? { options: { voteGuard: streams.stream('draw/vote-guard').pick(['timeout', 'known-leader']) } }
    : {};
  const { voteGuard = 'timeout' } = generateSettings(scenario, streams, system, {
    drawn: {},
    ofSwarm,
  }).options;
  return {
    latency,
    clientLatency,
    electionTimeout,
    heartbeatTimeout,
    leaderLeaseTimeout,
    heartbeatInterval,
    voteGuard,
  };
}

/** Whether the seed draws any of Raft's timeouts, because a swarm scenario omits it. */
export function generatesTimeouts({ chaos, cluster }: Scenario): boolean {
  const raft = cluster?.config?.raft;
  const stated = [raft?.electionTimeout, raft?.heartbeatTimeout, raft?.leaderLeaseTimeout];
  return chaos?.swarm === true && stated.includes(undefined);
}

/**
 * Draws a swarm's latency, from one rack to intercontinental links. A constant delay is an extreme case too.
 */
function swarmLatency(stream: Stream): Range {
  const kind = pickWeighted(stream, [
    ['rack', 3],
    ['country', 3],
    ['documented', 2],
    ['constant', 2],
    ['none', 1],
  ]);
  switch (kind) {
    case 'none':
      return [0, 0];
    case 'rack':
      return [intIn(stream, [50, 500]), intIn(stream, [MILLISECOND, 5 * MILLISECOND])];
    case 'country':
      return [intIn(stream, [0, 5 * MILLISECOND]), intIn(stream, [10 * MILLISECOND, 60 * MILLISECOND])];
    case 'documented':
      return [50 * MILLISECOND, 200 * MILLISECOND];
    case 'constant': {
      const delay = intIn(stream, [100, 80 * MILLISECOND]);
      return [delay, delay];
    }
  }
}

/** Draws the clients' latency: either short, or undefined for the same as between members. */
function swarmClientLatency(stream: Stream, latency: Range): Range | undefined {
  return stream.chance(0.5) ? [100, Math.max(2 * MILLISECOND, Math.floor(latency[1] / 4))] : undefined;
}

/**
 * Draws a random election timeout. It is usually above ten one-way delays, below which the property
 * leader-returns is not enforced. Sometimes it is so short that elections collide, or even shorter than one
 * delay.
 */
function swarmElectionTimeout(stream: Stream, longest: Micros): Micros {
  const minDelay = Math.max(longest, 12 * MILLISECOND);
  const kind = pickWeighted(stream, [
    ['ample', 8],
    ['default', 1],
    ['tight', 2],
    ['hopeless', 1],
  ]);
  switch (kind) {
    case 'ample':
      return drawMultiple(stream, minDelay, 11, 25);
    case 'default':
      return DEFAULTS.raft.electionTimeout;
    case 'tight':
      return drawMultiple(stream, minDelay, 3, 10);
    case 'hopeless':
      return Math.max(60 * MILLISECOND, drawMultiple(stream, minDelay, 0.7, 3));
  }
}

function swarmHeartbeatTimeout(stream: Stream, electionTimeout: Micros): Micros {
  const drawn = stream.chance(0.3) ? electionTimeout : drawMultiple(stream, electionTimeout, 0.4, 1.6);
  return Math.max(40 * MILLISECOND, drawn);
}

function swarmLease(stream: Stream, heartbeatTimeout: Micros): Micros {
  return stream.chance(0.6) ? heartbeatTimeout : drawMultiple(stream, heartbeatTimeout, 0.5, 1);
}

/**
 * Draws the heartbeat interval, from a half to a tenth of the lease, but not so short that heartbeats
 * dominate the run.
 */
function swarmInterval(stream: Stream, lease: Micros, nodes: number): Micros {
  const parts = stream.weighted([
    [2, 1],
    [3, 3],
    [5, 3],
    [10, 2],
  ]);
  const fewest = Math.floor(lease / 2);
  const pace = Math.floor((Math.max(1, nodes - 1) * SECOND) / 60);
  return Math.min(fewest, Math.max(Math.floor(lease / parts), pace));
}
