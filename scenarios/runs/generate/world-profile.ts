import { MILLISECOND } from '../../../sim/index.ts';
import type { Stream, Streams, WorldProfile } from '../../../sim/index.ts';
import { DEFAULTS } from '../../input/file/defaults.ts';
import type { Range } from '../../../sim/format/yaml/quantity.ts';
import type { Scenario } from '../../input/file/scenario.ts';
import { statedOr, intIn, shareIn, pickWeighted, pickRange } from './random-values.ts';
import type { Timing } from './raft-timing.ts';

/** Draws the rate of lost or duplicated messages in the absence of faults. */
export function generateShare(
  { network, chaos }: Scenario,
  key: 'loss' | 'duplicate',
  stream: Stream,
): number {
  const stated = network?.[key];
  if (stated !== undefined) return shareIn(stream, stated);
  return chaos?.swarm === true ? swarmShare(stream) : 0;
}

/**
 * Draws the world profile, which applies in the absence of faults. `driftBound` is the drift that Raft
 * tolerates, in parts per million.
 */
export function generateProfile(
  scenario: Scenario,
  streams: Streams,
  timing: Timing,
  { loss, driftBound, hasControllers }: { loss: number; driftBound: number; hasControllers: boolean },
): WorldProfile {
  const swarm = scenario.chaos?.swarm === true;
  const stated = scenario.network;
  const groupCommit = scenario.disk?.groupCommit ?? hasControllers;
  const drift = streams.stream('draw/drift');
  const driftPpm = statedOr(drift, scenario.clocks?.drift, () => (swarm ? swarmDrift(drift, driftBound) : 0));
  return {
    network: {
      latency: timing.latency,
      ...(timing.clientLatency === undefined ? {} : { clientLatency: timing.clientLatency }),
      ...(stated?.regions && { regions: stated.regions, distances: stated.distances ?? [] }),
      loss,
      duplicate: generateShare(scenario, 'duplicate', streams.stream('draw/duplication')),
      order: stated?.order ?? (swarm && streams.stream('draw/order').chance(0.3) ? 'fifo' : 'any'),
      ...(stated?.bandwidth === undefined ? {} : { bandwidth: stated.bandwidth }),
    },
    disk: {
      latency:
        scenario.disk?.latency ??
        (swarm ? swarmDiskLatency(streams.stream('draw/disk')) : DEFAULTS.diskLatency),
      ...(groupCommit && { groupCommit }),
    },
    clocks: { driftPpm },
  };
}

/**
 * Draws a swarm's loss or duplication rate. It is usually 0, otherwise up to the 5 % of a working link, and
 * sometimes more.
 */
function swarmShare(stream: Stream): number {
  const range = pickRange(stream, [
    { range: [0, 0], weight: 5 },
    { range: [0.001, 0.05], weight: 3 },
    { range: [0.05, 0.2], weight: 1 },
  ]);
  return shareIn(stream, range);
}

function swarmDiskLatency(stream: Stream): Range {
  const kind = pickWeighted(stream, [
    ['none', 2],
    ['documented', 3],
    ['constant', 1],
    ['slow', 1],
  ]);
  switch (kind) {
    case 'none':
      return [0, 0];
    case 'documented':
      return DEFAULTS.diskLatency;
    case 'constant': {
      const delay = intIn(stream, [100, 10 * MILLISECOND]);
      return [delay, delay];
    }
    case 'slow':
      return [MILLISECOND, intIn(stream, [10 * MILLISECOND, 60 * MILLISECOND])];
  }
}

/** Draws the maximum drift: none, a value within the bound, or the bound itself. */
function swarmDrift(stream: Stream, bound: number): number {
  const kind = pickWeighted(stream, [
    ['none', 3],
    ['within', 3],
    ['bound', 4],
  ]);
  return kind === 'none' ? 0 : kind === 'bound' ? bound : intIn(stream, [0, bound]);
}
