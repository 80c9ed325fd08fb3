import { MILLISECOND, SECOND, buildFault, descriptorOf, overInTime, streams } from '../../../sim/index.ts';
import type {
  Fault,
  Micros,
  ServiceChoices,
  SessionPhase,
  Stream,
  SystemInput,
  TimedFault,
  TimedRequest,
} from '../../../sim/index.ts';
import { burstSize } from './windows/bursts.ts';

type ConnectionFault = 'reset' | 'terminate' | 'kill';

/**
 * A connection goes silent in one of this many runs. Numeric seeds take turns, so that even a short range of seeds has
 * such a run.
 */
const BLACKHOLE_ONE_IN = 6;

/**
 * Adds faults of single connections, slow links and DNS failures to a run's input. Each kind is added in only
 * some runs.
 */
export function withConnectionFaults(input: SystemInput, choices: ServiceChoices): SystemInput {
  const { plan, span } = input;
  if (span.chaos < SECOND || choices.servers.length === 0) return input;
  const stream = streams(input.seed).stream('generate/connections');
  const ends = repeatedConnectionFaults(stream, input, choices);
  // A restart would repair a pool before its leak shows, so half of these runs have no general faults.
  const isAlone = ends.length > 0 && stream.chance(0.5);
  const general = plan.faults.filter(({ fault }) => !isAlone || descriptorOf(fault).scope === 'versions');
  const added = [
    ...ends,
    ...slowLinks(stream, span.chaos, choices),
    ...dnsFailures(stream, span.chaos, choices),
  ];
  const bursts = stream.chance(0.5) ? ends.slice(0, 4).map((end) => burstAt(stream, end, choices)) : [];
  return {
    ...input,
    plan: {
      ...plan,
      faults: sortByTime([...general, ...added, ...bursts.flatMap(({ faults }) => faults)]),
      requests: sortByTime([...plan.requests, ...bursts.flatMap(({ requests }) => requests)]),
    },
  };
}

/** Adds faults that occur before the service is ready to a run's input, in a quarter of the runs. */
export function withStartupFaults(
  input: SystemInput,
  { servers, databases, general, kinds, calibration }: ServiceChoices,
): SystemInput {
  const start = calibration?.start ?? 0;
  const stream = streams(input.seed).stream('generate/startup');
  if (start === 0 || servers.length === 0 || !kinds.includes('startup') || stream.chance(0.75)) return input;
  const faults = Array.from({ length: stream.int(1, 2) }, (): TimedFault => {
    // The service is often ready well before the calibrated time.
    const at = stream.int(0, Math.floor(start / stream.pick([1, 2, 4])));
    const node = stream.pick(servers);
    if (databases.includes(node) && kinds.includes('reset') && stream.chance(0.5))
      return { at, fault: connectionFault('reset', node, 'statement', 1) };
    const losesPower = general.includes('crash') && stream.chance(0.3);
    return {
      at,
      fault: {
        kind: 'crash',
        node,
        ...(losesPower ? { for: stream.int(1, 20) * 100 * MILLISECOND } : { signal: 'SIGKILL' }),
      },
    };
  });
  return { ...input, plan: { ...input.plan, faults: sortByTime([...faults, ...input.plan.faults]) } };
}

/**
 * Replaces the faults of some runs with one silent connection. It comes early, so that most heartbeats notice it within
 * the run's usual length. It comes alone, because a restart would hide it, and because a lack of progress is blamed on it.
 * In every second of these runs, the connection that replaces it goes silent too, during its handshake.
 */
export function withBlackhole(
  input: SystemInput,
  { connecting, general, kinds, calibration }: ServiceChoices,
): SystemInput {
  const { plan, span } = input;
  const start = calibration?.start ?? 0;
  const isPossible = connecting.length > 0 && calibration?.starts !== false && span.chaos - start >= SECOND;
  if (!isPossible || !kinds.includes('blackhole')) return input;
  const stream = streams(input.seed).stream('generate/blackhole');
  const isOnlyKind = general.length === 0 && kinds.length === 1;
  const turn = Number.isSafeInteger(Number(input.seed))
    ? Number(input.seed)
    : stream.int(1, 2 * BLACKHOLE_ONE_IN);
  if (!isOnlyKind && (turn + 1) % BLACKHOLE_ONE_IN !== 0) return input;
  const percent = stream.int(5, 20);
  const at = start + Math.floor(((span.chaos - start) * percent) / 100 / MILLISECOND) * MILLISECOND;
  const fault = buildFault('blackhole', { node: stream.pick(connecting) });
  const hitsHandshake = (turn + 1) % (2 * BLACKHOLE_ONE_IN) === 0;
  const next = hitsHandshake ? [{ at, fault: { ...fault, connection: 'next' } } as const] : [];
  const deployment = plan.faults.filter((each) => descriptorOf(each.fault).scope === 'versions');
  return { ...input, plan: { ...plan, faults: sortByTime([...deployment, { at, fault }, ...next]) } };
}

/**
 * Generates repetitions of one connection fault, each just before a request. A pool that leaks a connection
 * each time is eventually exhausted.
 */
function repeatedConnectionFaults(
  stream: Stream,
  { plan, span }: SystemInput,
  choices: ServiceChoices,
): readonly TimedFault[] {
  const { servers, databases, calibration } = choices;
  const usable = (['reset', 'terminate', 'kill'] as const).filter(
    (kind) =>
      choices.kinds.includes(kind) && (kind === 'reset' || (databases.length > 0 && calibration !== null)),
  );
  if (usable.length === 0 || !stream.chance(databases.length > 0 ? 0.6 : 0.3)) return [];
  const kind = stream.weighted(usable.map((each) => [each, each === 'kill' ? 1 : 2] as const));
  const server = stream.pick(databases.length > 0 ? databases : servers);
  const phases = calibration?.phases.get(server) ?? [];
  if (kind === 'kill' && phases.length === 0) return [];
  // A null phase targets any connection, most likely an idle one.
  const phase = stream.pick<SessionPhase | null>(kind === 'kill' ? phases : [null, ...phases]);
  const requestTimes = plan.requests.map(({ at }) => at).filter((at) => at > 0 && at < span.chaos);
  const count = kind === 'kill' ? stream.int(1, 4) : stream.pick([1, 4, 16]);
  return Array.from({ length: count }, () => {
    const at = requestTimes.length > 0 ? stream.pick(requestTimes) : stream.int(1, span.chaos - 1);
    const node = kind === 'kill' ? stream.pick(servers) : server;
    const n = phase === 'transaction' || phase === 'statement' ? stream.int(1, 4) : 1;
    return {
      at: Math.max(0, Math.floor(at / MILLISECOND) - 1) * MILLISECOND,
      fault: connectionFault(kind, node, phase, n),
    };
  });
}

function connectionFault(kind: ConnectionFault, node: string, phase: SessionPhase | null, n: number): Fault {
  return buildFault(kind, { node, ...(phase !== null && { when: { on: 'send', n, phase } }) });
}

/**
 * Generates a burst of requests that exhausts a pool at the time of a fault. It repeats one request, because
 * in a mix the quick ones would free their connections. One of its transactions also loses its connection,
 * which the pool then hands to a waiting request.
 */
function burstAt(
  stream: Stream,
  { at }: TimedFault,
  choices: ServiceChoices,
): { readonly requests: readonly TimedRequest[]; readonly faults: readonly TimedFault[] } {
  const { repeatable, calibration, databases, kinds } = choices;
  if (repeatable.length === 0 || calibration === null) return { requests: [], faults: [] };
  const size = burstSize(choices);
  const request = { at, ...stream.pick(repeatable) };
  const requests = Array.from({ length: size }, () => request);
  const targets = databases.filter((node) => calibration.phases.get(node)?.includes('transaction') === true);
  const usable = (['reset', 'terminate'] as const).filter((kind) => kinds.includes(kind));
  if (targets.length === 0 || usable.length === 0) return { requests, faults: [] };
  // `n` counts over all sessions, and the first few are only the pauses after BEGIN.
  const n = stream.int(1, 2 * size);
  const fault = connectionFault(stream.pick(usable), stream.pick(targets), 'transaction', n);
  return { requests, faults: [{ at, fault }] };
}

/** Generates a long period of high latency to one server, which widens the window of every race. */
function slowLinks(
  stream: Stream,
  chaos: Micros,
  { servers, general, calibration }: ServiceChoices,
): readonly TimedFault[] {
  if (calibration === null || !general.includes('slow') || stream.chance(0.6)) return [];
  const at = stream.int(0, Math.floor(chaos / 2 / MILLISECOND)) * MILLISECOND;
  const latency = [0, stream.pick([20, 50, 200]) * MILLISECOND] as const;
  const fault = {
    kind: 'slow',
    target: stream.pick(servers),
    latency,
    for: stream.int(5, 30) * SECOND,
  } as const;
  return [{ at, fault: overInTime(fault, chaos - at) }];
}

function dnsFailures(
  stream: Stream,
  chaos: Micros,
  { servers, databases, kinds }: ServiceChoices,
): readonly TimedFault[] {
  const resolving = servers.filter((node) => !databases.includes(node));
  if (resolving.length === 0 || !kinds.includes('dns') || stream.chance(0.75)) return [];
  return Array.from({ length: stream.int(1, 3) }, () => ({
    at: stream.int(0, Math.floor(chaos / MILLISECOND) - 1) * MILLISECOND,
    fault: buildFault('dns', { node: stream.pick(resolving), for: stream.int(1, 10) * SECOND }),
  }));
}

function sortByTime<A extends { readonly at: Micros }>(items: readonly A[]): readonly A[] {
  return items.toSorted((a, b) => a.at - b.at);
}
