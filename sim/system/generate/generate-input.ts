import { MILLISECOND } from '../../primitives/clock/micros.ts';
import type { Micros } from '../../primitives/clock/micros.ts';
import type { FaultOption } from '../../runs/input/drawn-faults.ts';
import type { TimedFault, TimedRequest } from '../../primitives/plan/fault-plan.ts';
import type { Stream } from '../../primitives/random/stream.ts';
import { streams } from '../../primitives/random/streams.ts';
import type { RunSpan, WorldProfile } from '../../world/spec/system.ts';
import { generateFault, overInTime } from './generate-fault.ts';
import type { FaultTargets } from './generate-fault.ts';
import { lateCallbacks } from './program-faults.ts';
import type { SystemInput } from '../../runs/input/system-input.ts';

/** The nodes, faults, requests and phases from which a run's input is generated. */
interface InputChoices extends FaultTargets {
  /** The kinds of fault to choose from. */
  readonly faults: readonly FaultOption[];
  /** The request bodies that each node can receive, keyed by its name. */
  readonly requests: Readonly<Record<string, readonly unknown[]>>;
  readonly span: RunSpan;
}

const MAX_FAULTS = 20;
const MAX_REQUESTS = 40;
/**
 * The mean intervals between requests to programs, in milliseconds. Requests arrive steadily, like users'
 * traffic, because most bugs need a request that overlaps a fault.
 */
const STEADY_INTERVALS = [100, 300, 1000];

/**
 * The relative weights of the kinds of fault; the default is 1. Most protocol bugs need a restart or an
 * isolated node.
 */
const WEIGHTS: Readonly<Partial<Record<FaultOption, number>>> = {
  crash: 4,
  kill: 4,
  isolate: 2,
  partition: 2,
  pause: 2,
};

/**
 * The relative weights for programs, whose bugs mostly appear when a service that they wait for is
 * unreachable.
 */
const WEIGHTS_FOR_PROGRAMS: typeof WEIGHTS = {
  crash: 6,
  kill: 6,
  isolate: 5,
  partition: 4,
  cut: 4,
  pause: 2,
};

/**
 * Generates the input of a run from a seed: the network, disks, clocks, faults and requests. It is
 * independent of any protocol. Each concern has its own random stream, so that a change to one does not
 * affect the others.
 */
export function generateInput(seed: number | string, choices: InputChoices): SystemInput {
  const random = streams(seed);
  const { span } = choices;
  return {
    seed,
    profile: drawProfile(
      random.stream('generate/network'),
      random.stream('generate/disk'),
      random.stream('generate/clocks'),
    ),
    plan: {
      faults: drawFaults(random.stream('generate/faults'), choices),
      requests: [
        ...drawRequests(random.stream('generate/requests'), choices),
        ...drawRecoveryRequests(random.stream('generate/late-requests'), choices),
      ],
    },
    span,
  };
}

function drawProfile(network: Stream, disk: Stream, clocks: Stream): WorldProfile {
  return {
    network: {
      latency: [MILLISECOND, network.pick([5, 50, 200]) * MILLISECOND],
      loss: network.pick([0, 0, 0.01, 0.05]),
      duplicate: network.pick([0, 0, 0.01, 0.05]),
      order: network.pick(['any', 'fifo']),
    },
    disk: { latency: [0, disk.pick([0, 1, 10, 50]) * MILLISECOND] },
    clocks: { driftPpm: clocks.pick([0, 50, 200, 500]) },
  };
}

/**
 * Draws the faults of a run. Each kind is omitted from half of all runs (swarm testing), because one fault
 * can mask a bug that another exposes.
 */
function drawFaults(stream: Stream, choices: InputChoices): readonly TimedFault[] {
  const { programs } = choices;
  const weights = programs === null ? WEIGHTS : WEIGHTS_FOR_PROGRAMS;
  const drawn = choices.faults.filter(() => stream.chance(0.5));
  // Requests to programs overlap in every run, so a run without faults adds little.
  const some = programs !== null && drawn.length === 0 && stream.chance(0.75) ? choices.faults : drawn;
  const kinds = some.map((kind) => [kind, weights[kind] ?? 1] as const);
  const count = stream.int(0, MAX_FAULTS);
  if (kinds.length === 0 || choices.span.chaos === 0) return [];
  const isLate = programs !== null && choices.faults.includes('pause') && stream.chance(0.2);
  const faults: TimedFault[] = isLate ? [...lateCallbacks(stream, choices.nodes, choices.span.chaos)] : [];
  for (let i = 0; i < count; i += 1) {
    const at = drawTime(stream, choices.span.chaos);
    const fault = generateFault(stream.weighted(kinds), choices, stream);
    if (fault !== null) faults.push({ at, fault: overInTime(fault, choices.span.chaos - at) });
  }
  return faults.toSorted((a, b) => a.at - b.at);
}

/** Draws the requests of the chaos phase. There is at least one if the system declares any. */
function drawRequests(stream: Stream, choices: InputChoices): readonly TimedRequest[] {
  const { chaos } = choices.span;
  if (choices.programs !== null) return steadyRequests(stream, choices, chaos);
  return chaos === 0 ? [] : someRequests(stream, choices, () => stream.int(1, MAX_REQUESTS), chaos);
}

/**
 * Draws requests to programs for the first half of the recovery, to check that they work again. The second
 * half is left for the responses.
 */
function drawRecoveryRequests(stream: Stream, choices: InputChoices): readonly TimedRequest[] {
  const { chaos, recovery } = choices.span;
  if (choices.programs === null) return [];
  return steadyRequests(stream, choices, recovery / 2).map((request) => ({
    ...request,
    at: chaos + request.at,
  }));
}

function steadyRequests(stream: Stream, choices: InputChoices, end: Micros): readonly TimedRequest[] {
  if (end === 0) return [];
  const count = (): number => Math.ceil(end / (stream.pick(STEADY_INTERVALS) * MILLISECOND));
  return someRequests(stream, choices, count, end);
}

function someRequests(
  stream: Stream,
  { nodes, requests }: InputChoices,
  count: () => number,
  end: Micros,
): readonly TimedRequest[] {
  const candidates = nodes.flatMap((node) => (requests[node] ?? []).map((body) => ({ node, body })));
  if (candidates.length === 0) return [];
  return Array.from({ length: count() }, () => ({
    at: drawTime(stream, end),
    ...stream.pick(candidates),
  })).toSorted((a, b) => a.at - b.at);
}

/** Draws a time before `end`, in whole milliseconds. */
function drawTime(stream: Stream, end: Micros): Micros {
  return stream.int(0, Math.max(0, Math.ceil(end / MILLISECOND) - 1)) * MILLISECOND;
}
