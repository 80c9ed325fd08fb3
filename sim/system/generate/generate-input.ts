import { MILLISECOND } from '../../clock/micros.ts';
import type { Micros } from '../../clock/micros.ts';
import type { FaultOption } from '../../input/drawn-faults.ts';
import type { TimedFault, TimedRequest } from '../../plan/fault-plan.ts';
import type { Stream } from '../../random/stream.ts';
import { streams } from '../../random/streams.ts';
import type { RunSpan, WorldProfile } from '../../world/spec/system.ts';
import { generateFault, overInTime } from './generate-fault.ts';
import type { FaultTargets } from './generate-fault.ts';
import { lateCallbacks } from './program-faults.ts';
import type { SystemInput } from '../../input/system-input.ts';

/** What a generated run may consist of. */
interface InputChoices extends FaultTargets {
  /** The kinds of fault to choose from. */
  readonly faults: readonly FaultOption[];
  /** What each node may be asked for, by its name. */
  readonly requests: Readonly<Record<string, readonly unknown[]>>;
  readonly span: RunSpan;
}

const MAX_FAULTS = 20;
const MAX_REQUESTS = 40;
/**
 * The time from one request to the next to a program: they come all the time, as those of users do. Most bugs need some that
 * overlap with a fault.
 */
const STEADY_INTERVALS = [100, 300, 1000];

/** How often a kind is drawn, where it is not once: most bugs of protocols need a restart, or a node that is cut off. */
const WEIGHTS: Readonly<Partial<Record<FaultOption, number>>> = {
  crash: 4,
  kill: 4,
  isolate: 2,
  partition: 2,
  pause: 2,
};

/** The same for programs: what they get wrong shows when a service that they wait for is cut off. */
const WEIGHTS_FOR_PROGRAMS: typeof WEIGHTS = {
  crash: 6,
  kill: 6,
  isolate: 5,
  partition: 4,
  cut: 4,
  pause: 2,
};

/**
 * What a seed decides of a run: the network, the disks, the clocks, faults for the nodes that there are, and requests. It
 * knows no protocol. Each concern has a random stream of its own, so that a change to one leaves the others as they were.
 */
export function generateInput(seed: number | string, choices: InputChoices): SystemInput {
  const random = streams(seed);
  const { span } = choices;
  return {
    seed,
    profile: profileFrom(
      random.stream('generate/network'),
      random.stream('generate/disk'),
      random.stream('generate/clocks'),
    ),
    plan: {
      faults: faultsFrom(random.stream('generate/faults'), choices),
      requests: [
        ...requestsFrom(random.stream('generate/requests'), choices),
        ...lateRequestsFrom(random.stream('generate/late-requests'), choices),
      ],
    },
    span,
  };
}

function profileFrom(network: Stream, disk: Stream, clocks: Stream): WorldProfile {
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

/** Each kind is wholly absent from half of the runs: what one fault hides, another run without it shows. */
function faultsFrom(stream: Stream, choices: InputChoices): readonly TimedFault[] {
  const { programs } = choices;
  const weights = programs === null ? WEIGHTS : WEIGHTS_FOR_PROGRAMS;
  const drawn = choices.faults.filter(() => stream.chance(0.5));
  // Requests to programs overlap in every run: one without faults shows little that others do not.
  const some = programs !== null && drawn.length === 0 && stream.chance(0.75) ? choices.faults : drawn;
  const kinds = some.map((kind) => [kind, weights[kind] ?? 1] as const);
  const count = stream.int(0, MAX_FAULTS);
  if (kinds.length === 0 || choices.span.chaos === 0) return [];
  const isLate = programs !== null && choices.faults.includes('pause') && stream.chance(0.2);
  const faults: TimedFault[] = isLate ? [...lateCallbacks(stream, choices.nodes, choices.span.chaos)] : [];
  for (let i = 0; i < count; i += 1) {
    const at = timeFrom(stream, choices.span.chaos);
    const fault = generateFault(stream.weighted(kinds), choices, stream);
    if (fault !== null) faults.push({ at, fault: overInTime(fault, choices.span.chaos - at) });
  }
  return faults.toSorted((a, b) => a.at - b.at);
}

/** At least one where there is anything to ask for. */
function requestsFrom(stream: Stream, choices: InputChoices): readonly TimedRequest[] {
  const { chaos } = choices.span;
  if (choices.programs !== null) return steadyRequests(stream, choices, chaos);
  return chaos === 0 ? [] : someRequests(stream, choices, () => stream.int(1, MAX_REQUESTS), chaos);
}

/** Programs are asked on when the faults are over, to see that they work again; half of that time is left for the answers. */
function lateRequestsFrom(stream: Stream, choices: InputChoices): readonly TimedRequest[] {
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
  const asked = nodes.flatMap((node) => (requests[node] ?? []).map((body) => ({ node, body })));
  if (asked.length === 0) return [];
  return Array.from({ length: count() }, () => ({
    at: timeFrom(stream, end),
    ...stream.pick(asked),
  })).toSorted((a, b) => a.at - b.at);
}

/** A whole number of milliseconds before the end, if it is not over sooner. */
function timeFrom(stream: Stream, end: Micros): Micros {
  return stream.int(0, Math.max(0, Math.ceil(end / MILLISECOND) - 1)) * MILLISECOND;
}
