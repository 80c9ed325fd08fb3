import { MILLISECOND, SECOND } from '../../primitives/clock/micros.ts';
import type { Micros } from '../../primitives/clock/micros.ts';
import type { SystemInput } from '../../runs/input/system-input.ts';
import { ACTOR } from '../../primitives/plan/awaited-state.ts';
import type { TimedFault, TimedRequest } from '../../primitives/plan/fault-plan.ts';
import type { Stream } from '../../primitives/random/stream.ts';
import { streams } from '../../primitives/random/streams.ts';
import type { Objectives } from '../../checks/service/objectives.ts';
import type { ConsensusState } from './states.ts';
import { DEPOSED, LEADER } from './symbols.ts';

/** The members' names, and the request bodies that the system lists for each node. */
export interface Receivers {
  readonly members: readonly string[];
  readonly requests: Readonly<Record<string, readonly unknown[]>>;
}

/** The shares of requests that keep their member, of which a seed picks one. They test refusals, forwarding and local reads. */
const UNCHANGED_SHARES = [0.05, 0.1];

/** The shares of requests that stay with the leader that their client knows, even if it is cut off or deposed. */
const DEPOSED_SHARES = [0.1, 0.2, 0.3];

/** The other requests wait as a client does that retries, so that their fate depends little on the length of elections. */
const WAIT_FOR_LEADER = { state: 'leader-serving' satisfies ConsensusState, within: 5 * SECOND };

/** The number of requests that may exceed the sustained rate at once. Races need them, and a cluster can work them off. */
const MAX_BURST = 32;

/** However slow the network is, requests may follow each other at this mean interval. */
const MAX_INTERVAL = 50 * MILLISECOND;

/** Requests that already fill most of a run keep their times, and with them the gaps that their workload has chosen. */
const MIN_STRETCH = 1.5;

/**
 * Addresses most requests to the leader, lets them wait for one, and limits their rate. That applies to the kinds of request that
 * every member gets. The final requests of properties keep their members, because they compare them.
 */
export function followingLeader(input: SystemInput, { members, requests }: Receivers): SystemInput {
  const { seed, plan, span, profile, objectives } = input;
  const stream = streams(seed).stream('generate/consensus/requests');
  const [unchanged, deposed] = [stream.pick(UNCHANGED_SHARES), stream.pick(DEPOSED_SHARES)];
  const listed = members.flatMap((node) => (requests[node] ?? []).map((body) => ({ node, body })));
  const listedTexts = new Set(listed.map(({ body }) => JSON.stringify(body)));
  const kindOf = (body: unknown): string => {
    const text = JSON.stringify(body) ?? '';
    // A workload numbers its keys and values, and pads the values with hyphens.
    return listedTexts.has(text) ? text : text.replace(/\d+-*/g, '#');
  };
  const receivers = new Map<string, Set<string>>();
  for (const { node, body } of [...listed, ...plan.requests]) {
    const kind = kindOf(body);
    receivers.set(kind, (receivers.get(kind) ?? new Set<string>()).add(node));
  }
  const isWithinRate = rateLimit(profile.network.latency[1]);
  const addressed = plan.requests.flatMap((request) => {
    const kind = kindOf(request.body);
    const isForAny =
      members.includes(request.node) && members.every((node) => receivers.get(kind)?.has(node) === true);
    const isInChaos = request.at < span.chaos;
    if (!isForAny || (!isInChaos && !listedTexts.has(kind))) return request;
    if (isInChaos && !isWithinRate(request.at)) return [];
    if (stream.chance(unchanged)) return request;
    if (stream.chance(deposed)) return { ...request, node: DEPOSED };
    return { ...(isInChaos && { after: WAIT_FOR_LEADER }), ...request, node: LEADER };
  });
  return { ...input, plan: { ...plan, requests: requestsForObjectives(addressed, objectives) } };
}

/**
 * Returns a token bucket that admits one request per round trip, and is called with ascending times. A workload does not wait for
 * responses, and one leader gets it all. Many libraries resend their backlog with each new entry, so the cost of a faster one
 * grows with its square.
 */
function rateLimit(latency: Micros): (at: Micros) => boolean {
  const interval = Math.min(2 * latency, MAX_INTERVAL);
  let fullAt = 0;
  return (at) => {
    if (fullAt - at > (MAX_BURST - 1) * interval) return false;
    fullAt = Math.max(fullAt, at) + interval;
    return true;
  };
}

/**
 * Returns generated requests as a run with these objectives needs them. A request counts only from when it is sent, so one that
 * waited for a leader would hide the outages and the latency that an objective limits.
 */
export function requestsForObjectives(
  requests: readonly TimedRequest[],
  objectives: Objectives = {},
): readonly TimedRequest[] {
  if (!limitsService(objectives)) return requests;
  return requests.map((request) => {
    const { after, ...prompt } = request;
    return after?.state === WAIT_FOR_LEADER.state && after.within === WAIT_FOR_LEADER.within
      ? prompt
      : request;
  });
}

/** Whether some objective concerns the requests of clients. */
export function limitsService(objectives: Objectives = {}): boolean {
  return Object.keys(objectives).some((key) => key !== 'measures');
}

/** Stretches the requests between two times over that whole period. Fast clients would otherwise be done within one election. */
export function spreadOut(
  requests: readonly TimedRequest[],
  from: Micros,
  to: Micros,
): readonly TimedRequest[] {
  const times = requests.map(({ at }) => at).filter((at) => at >= from && at < to);
  const [first = from, last = first] = [times[0], times.at(-1)];
  const factor = (to - from) / (last - first + 1);
  if (times.length < 2 || factor < MIN_STRETCH) return requests;
  return requests.map((request) =>
    request.at >= from && request.at < to
      ? { ...request, at: from + Math.floor((request.at - first) * factor) }
      : request,
  );
}

/**
 * Gives each new leader that a fault waits for a request, so that it has an entry which others lack. `bodies` can be sent any
 * number of times. Without them, requests of the plan are moved, because a workload's values are unique.
 */
export function withRequestsToVictims(
  stream: Stream,
  requests: readonly TimedRequest[],
  faults: readonly TimedFault[],
  { bodies, chaos }: { readonly bodies: readonly unknown[]; readonly chaos: Micros },
): readonly TimedRequest[] {
  const waits = faults.flatMap(({ at, after }) =>
    after?.state === 'elected' && after.within !== undefined
      ? [{ at, after: { state: after.state, within: after.within }, node: ACTOR }]
      : [],
  );
  if (bodies.length > 0)
    return [...requests, ...waits.map((wait) => ({ ...wait, body: stream.pick(bodies) }))].toSorted(
      (a, b) => a.at - b.at,
    );
  const movable = stream.shuffle(requests.filter(({ at, node }) => node === LEADER && at < chaos));
  // At least half of them stay, because a request whose election does not come is left out.
  const moved = new Map(
    movable.slice(0, movable.length / 2).map((request, position) => [request, waits[position]]),
  );
  return requests.map((request) => ({ ...request, ...moved.get(request) })).toSorted((a, b) => a.at - b.at);
}
