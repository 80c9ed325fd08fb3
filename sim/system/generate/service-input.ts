import { MILLISECOND, SECOND } from '../../primitives/clock/micros.ts';
import type { Micros } from '../../primitives/clock/micros.ts';
import type { Calibration } from '../../runs/input/calibration.ts';
import type { SystemInput } from '../../runs/input/system-input.ts';
import type { TimedRequest } from '../../primitives/plan/fault-plan.ts';
import type { Stream } from '../../primitives/random/stream.ts';
import { streams } from '../../primitives/random/streams.ts';
import type { WorldProfile } from '../../world/spec/system.ts';
import type { ConfiguredSystem } from '../definition/configured-system.ts';

/**
 * The slowest network and disks that a service gets without a fault. The calibration run uses this profile.
 */
export const SLOWEST_DATA_CENTER: WorldProfile = {
  network: { latency: [100, 2 * MILLISECOND], loss: 0, duplicate: 0, order: 'fifo' },
  disk: { latency: [0, 5 * MILLISECOND] },
  clocks: { driftPpm: 0 },
};

/** The maximum time to serve one burst sequentially, which is half of a request's default timeout. */
const MAX_BURST_TIME = 2.5 * SECOND;

/** Returns the input with the network of a data center, and with a load that the service can sustain. */
export function asService(
  input: SystemInput,
  { names, requests }: ConfiguredSystem,
  { serviceTime }: Calibration,
): SystemInput {
  const random = streams(input.seed);
  const hardware = random.stream('generate/data-center');
  const { chaos, recovery } = input.span;
  const candidates = names.flatMap((node) => (requests[node] ?? []).map((body) => ({ node, body })));
  const load = random.stream('generate/load');
  const within = (from: Micros, length: Micros): readonly TimedRequest[] =>
    candidates.length === 0
      ? []
      : burstTimes(load, length, serviceTime).map((at) => ({ at: from + at, ...load.pick(candidates) }));
  return {
    ...input,
    profile: {
      network: { ...SLOWEST_DATA_CENTER.network, latency: [100, hardware.pick([500, 1000, 2000])] },
      disk: { latency: [0, hardware.pick([0, 1, 5]) * MILLISECOND] },
      clocks: input.profile.clocks,
    },
    // Requests continue for half of the recovery, to check that the service works again.
    plan: { ...input.plan, requests: [...within(0, chaos), ...within(chaos, Math.floor(recovery / 2))] },
  };
}

/**
 * Returns the size of the largest burst of requests that the service can handle. It is at least 2, so that
 * requests can overlap.
 */
export function maxBurst(serviceTime: Micros): number {
  return Math.max(2, Math.floor(MAX_BURST_TIME / Math.max(1, serviceTime)));
}

/** Draws request times in bursts. Each burst is followed by a pause of at least twice its service time. */
function burstTimes(stream: Stream, length: Micros, serviceTime: Micros): readonly Micros[] {
  const meanPause = stream.pick([400, 1000, 2500]) * MILLISECOND;
  const times: Micros[] = [];
  for (let at = 0; at < length;) {
    // Many races can occur only once, such as that for the last item in stock or for a table that is created
    // on demand.
    const isFirst = at === 0;
    const wanted = isFirst
      ? stream.int(2, 4)
      : stream.weighted([
          [1, 8],
          [2, 6],
          [4, 4],
          [12, 1],
        ] as const);
    const size = Math.min(wanted, maxBurst(serviceTime));
    const spread = Math.floor(serviceTime * stream.pick(isFirst ? [0, 0.25] : [0, 0.25, 1, 2]));
    for (let i = 0; i < size; i += 1) times.push(at + stream.int(0, spread));
    at += Math.ceil((2 * size * serviceTime + stream.int(1, 2 * meanPause)) / MILLISECOND) * MILLISECOND;
  }
  return times.filter((at) => at < length).sort((a, b) => a - b);
}

/** Returns the input with its whole plan delayed until the service is ready. */
export function afterStartup(input: SystemInput, { start, serviceTime, starts }: Calibration): SystemInput {
  const { plan, span } = input;
  const later = <A extends { readonly at: Micros }>(item: A): A => ({ ...item, at: item.at + start });
  return {
    ...input,
    plan: { ...plan, faults: starts ? plan.faults.map(later) : [], requests: plan.requests.map(later) },
    span: { ...span, chaos: span.chaos + start },
    calibration: { start, serviceTime },
  };
}
