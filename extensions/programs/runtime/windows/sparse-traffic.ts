import { MILLISECOND, SECOND, streams } from '../../../../sim/index.ts';
import type { Micros, ServiceChoices, Stream, SystemInput, TimedRequest } from '../../../../sim/index.ts';
import { kindOf } from '../../properties/ready-made/operations.ts';
import { ANSWERS_IN_THE_END } from '../../properties/responses.ts';
import { isFetch } from '../requests/requests.ts';
import { burstSize, repeatableRequests } from './bursts.ts';
import { endingWith } from './last-faults.ts';
import { outageOf } from './long-outage.ts';
import { hasTurn, roundOf } from './turns.ts';

/** The number of requests at the start that are all kept, because they may create what later ones need. */
const FIRST_REQUESTS = 4;

/** The share of the other requests that are kept. */
const KEPT_SHARE = 1 / 8;

/** The range of the time at which the traffic stops, in percent of the fault phase. */
const STOP_PERCENT = [50, 80] as const;

/** The range of the length of the last outage, in milliseconds. It ends before an HTTP client gives up. */
const OUTAGE_MS = [500, 2000] as const;

/** The time after a burst at which the request follows that could wake it, while its HTTP clients still wait. */
const WAKING_DELAY = 4500 * MILLISECOND;

/**
 * In some runs, few requests are sent, and the last of them are a burst during the outage of a dependency. Steady traffic
 * would wake a caller whom an error has left in a queue, before anything shows that it is stuck.
 *
 * These runs share their turn with the restart of all instances, and take every second one if the system has instances.
 */
export function withSparseTraffic(input: SystemInput, choices: ServiceChoices): SystemInput {
  const { calibration, sparseTraffic, instances = [] } = choices;
  const { seed, span } = input;
  const start = calibration?.start ?? 0;
  if (sparseTraffic === undefined || calibration?.starts === false || span.chaos - start < 10 * SECOND)
    return input;
  const stream = streams(seed).stream('generate/sparse-traffic');
  if (!hasTurn('restartAll', seed, stream)) return input;
  const round = roundOf(seed, stream);
  if (instances.length > 0 && round % 2 === 1) return input;

  const percent = stream.int(...STOP_PERCENT);
  const from = start + Math.floor(((span.chaos - start) * percent) / 100 / MILLISECOND) * MILLISECOND;
  const keepsFinal = needsFinalRequests(input, sparseTraffic);
  const requests = input.plan.requests.filter(({ at }, position) =>
    at < from ? position < FIRST_REQUESTS || stream.chance(KEPT_SHARE) : keepsFinal && at >= span.chaos,
  );
  const sparse = { ...input, plan: { ...input.plan, requests } };
  const outage = outageOf(stream, choices, round, stream.int(...OUTAGE_MS) * MILLISECOND);
  if (outage === null) return sparse;
  return endingWith(sparse, {
    from,
    faults: [{ at: from, fault: outage }],
    requests: lastRequests(stream, input, choices, from + 100 * MILLISECOND),
  });
}

/**
 * Whether the requests after the faults must stay. Without them, the end of the run finds a stuck call even in a program that
 * has timers. But other properties may need them, or a call that is meant to wait, and a stuck HTTP request only times out.
 */
function needsFinalRequests(
  { plan }: SystemInput,
  { workloads, promptKinds }: NonNullable<ServiceChoices['sparseTraffic']>,
): boolean {
  return (
    workloads.some((key) => key !== ANSWERS_IN_THE_END) ||
    plan.requests.some(({ body }) => isFetch(body) || !promptKinds.includes(kindOf(body)))
  );
}

function lastRequests(
  stream: Stream,
  input: SystemInput,
  choices: ServiceChoices,
  at: Micros,
): readonly TimedRequest[] {
  const candidates = repeatableRequests(input, choices);
  if (candidates.length === 0) return [];
  const request = { ...stream.pick(candidates), at };
  const burst = Array.from({ length: burstSize(choices) }, () => request);
  const wakingAt = at + WAKING_DELAY;
  return isFetch(request.body) && wakingAt < input.span.chaos
    ? [...burst, { ...request, at: wakingAt }]
    : burst;
}
