import { SECOND } from '../../../sim/index.ts';
import type { Micros, RunSpan, Stream, Streams, TimedRequest } from '../../../sim/index.ts';
import { DEFAULTS, MAX_QUEUE } from '../../input/file/defaults.ts';
import type { Scenario } from '../../input/file/scenario.ts';
import type { ClientOperation } from '../../nodes/raft-cluster/client-state.ts';
import { clientName } from '../../nodes/raft-cluster/system.ts';
import {
  statedOr,
  intIn,
  shareIn,
  drawMultiple,
  weightsOf,
  pickWeighted,
  pickRange,
} from './random-values.ts';

/**
 * Each client numbers its values from its own multiple of this, so a value identifies its writer and is never
 * written twice.
 */
const VALUES_PER_CLIENT = 1_000_000;

/**
 * The times at which each client writes and reads again after the faults, as fractions of the recovery phase.
 * There are two, because the network may lose a request. They are far apart, because a queued operation can
 * time out too.
 */
const RECOVERY_ROUNDS = [
  { write: 0.55, read: 0.65 },
  { write: 0.75, read: 0.85 },
];

/** The drawn behaviour of the clients. */
interface ClientBehaviour {
  /** The operations per second of one client. */
  readonly rate: number;
  readonly keys: number;
  readonly mix: readonly (readonly [op: 'put' | 'cas' | 'get', weight: number])[];
  readonly bursts: number;
  /** The periods without requests, in order. */
  readonly idle: readonly (readonly [from: Micros, to: Micros])[];
}

/** The latencies between two requests of a client at the default rate: four for a write, and as many to catch up after an outage. */
const LATENCIES_PER_REQUEST = 8;

/** Returns the default rate in operations per second, lowered to what the clients can send. Each sends one request at a time. */
function defaultRate(clients: number, latency: Micros): number {
  return Math.min(DEFAULTS.rate, (clients * SECOND) / (LATENCIES_PER_REQUEST * latency));
}

/** Returns the default length of a client's queue. With the default rate, that holds every request until its timeout. */
export function defaultQueue({ workload, chaos }: Scenario, patience: Micros): number {
  const hasDefaultRate = workload?.rate === undefined && chaos?.swarm !== true;
  const requests = Math.min(MAX_QUEUE, Math.ceil((2 * DEFAULTS.rate * patience) / SECOND));
  return Math.max(DEFAULTS.queue, hasDefaultRate ? requests : 0);
}

/** Draws the clients' requests during the chaos phase and at the end of the recovery. `latency` is the network's longest. */
export function generateWorkload(
  scenario: Scenario,
  streams: Streams,
  clients: number,
  span: RunSpan,
  latency: Micros,
): TimedRequest[] {
  if (clients === 0) return [];
  const end = span.chaos;
  const behaviour = generateBehaviour(scenario, streams, clients, end, latency);
  const startsAcceptance = scenario.acceptance !== undefined && span.recovery === 0;
  const requests = startsAcceptance ? [] : recoveryRequests(clients, behaviour.keys, span);
  if (behaviour.rate <= 0) return requests;
  for (let client = 0; client < clients; client++) {
    const name = clientName(client);
    generateOperations(behaviour, client, end, streams.stream(`draw/workload/${name}`), (at, body) => {
      requests.push({ at, node: name, body });
    });
  }
  return requests;
}

/**
 * Returns a write and a read for each client late in the recovery, which show that the cluster works again.
 */
function recoveryRequests(clients: number, keys: number, { chaos, recovery }: RunSpan): TimedRequest[] {
  return RECOVERY_ROUNDS.flatMap(({ write, read }, round) => {
    const after = (share: number): Micros => chaos + Math.floor(recovery * share);
    return Array.from({ length: clients }, (_, client): TimedRequest[] => {
      const node = clientName(client);
      const key = client % keys;
      const value = (client + 1) * VALUES_PER_CLIENT - round;
      const put: ClientOperation = { kind: 'operation', op: 'put', key, value };
      const get: ClientOperation = { kind: 'operation', op: 'get', key };
      return [
        { at: after(write), node, body: put },
        { at: after(read), node, body: get },
      ];
    }).flat();
  });
}

/** Returns one write of every client for each of the given times. */
export function simultaneousWrites(clients: number, times: readonly Micros[]): TimedRequest[] {
  return times.flatMap((at, round) =>
    Array.from({ length: clients }, (_, client): TimedRequest => {
      // The values count down from those of the recovery.
      const value = (client + 1) * VALUES_PER_CLIENT - RECOVERY_ROUNDS.length - round;
      const put: ClientOperation = { kind: 'operation', op: 'put', key: 0, value };
      return { at, node: clientName(client), body: put };
    }),
  );
}

function generateOperations(
  behaviour: ClientBehaviour,
  client: number,
  end: Micros,
  stream: Stream,
  addRequest: (at: Micros, operation: ClientOperation) => void,
): void {
  const pause = SECOND / behaviour.rate;
  const last: (number | null)[] = [];
  let value = (client + 1) * VALUES_PER_CLIENT;
  let idle = 0;
  for (let at = drawMultiple(stream, pause, 0, 2); at < end; at += drawMultiple(stream, pause, 0.1, 1.9)) {
    while ((behaviour.idle[idle]?.[1] ?? Infinity) <= at) idle += 1;
    const operations = stream.chance(behaviour.bursts) ? stream.int(2, 6) : 1;
    if ((behaviour.idle[idle]?.[0] ?? Infinity) <= at) continue;
    for (let i = 0; i < operations; i++) {
      const op = stream.weighted(behaviour.mix);
      const key = stream.int(0, behaviour.keys - 1);
      if (op === 'get') {
        addRequest(at, { kind: 'operation', op, key });
        continue;
      }
      value += 1;
      if (op === 'put') addRequest(at, { kind: 'operation', op, key, value });
      else
        addRequest(at, {
          kind: 'operation',
          op,
          key,
          expected: expectation(stream, last[key], value),
          value,
        });
      last[key] = value;
    }
  }
}

/**
 * Draws the expected value of a compare-and-set. It is usually this client's last write, which matches unless
 * another client has written since, and sometimes null or a wrong value.
 */
function expectation(stream: Stream, last: number | null | undefined, value: number): number | null {
  const kind = pickWeighted(stream, [
    ['last', 7],
    ['nothing', 2],
    ['nonsense', 1],
  ]);
  return kind === 'last' ? (last ?? null) : kind === 'nothing' ? null : value;
}

function generateBehaviour(
  scenario: Scenario,
  streams: Streams,
  clients: number,
  end: Micros,
  latency: Micros,
): ClientBehaviour {
  const stated = scenario.workload;
  const swarm = scenario.chaos?.swarm === true;
  const pace = streams.stream('draw/workload/rate');
  const keys = streams.stream('draw/workload/keys');
  const mix = streams.stream('draw/workload/mix');
  const bursts = streams.stream('draw/workload/bursts');
  const rate =
    stated?.rate === undefined
      ? swarm
        ? swarmRate(pace)
        : defaultRate(clients, latency)
      : shareIn(pace, stated.rate);
  const table = stated?.mix ?? (swarm ? mix.pick(SWARM_MIXES) : DEFAULTS.mix);
  return {
    rate: rate / clients,
    keys: statedOr(keys, stated?.keys, () => (swarm ? intIn(keys, [1, 6]) : DEFAULTS.keys)),
    mix: weightsOf(['put', 'cas', 'get'], table),
    bursts: stated?.bursts ?? (swarm ? bursts.pick([0, 0, 0.1, 0.4]) : 0),
    idle: generateIdle(scenario, streams.stream('draw/workload/idle'), end),
  };
}

const SWARM_MIXES = [
  DEFAULTS.mix,
  DEFAULTS.mix,
  { put: 1 },
  { put: 3, get: 3 },
  { cas: 4, get: 2 },
  { put: 1, get: 8 },
];

/**
 * Draws the clients' request rate, in operations per second, for a swarm scenario (one whose seeds draw the
 * omitted settings).
 */
function swarmRate(stream: Stream): number {
  const range = pickRange(stream, [
    { range: [0.5, 3], weight: 3 },
    { range: [3, 10], weight: 5 },
    { range: [10, 25], weight: 2 },
  ]);
  return shareIn(stream, range);
}

function generateIdle(
  scenario: Scenario,
  stream: Stream,
  end: Micros,
): readonly (readonly [Micros, Micros])[] {
  const swarm = scenario.chaos?.swarm === true;
  const length =
    scenario.workload?.idle ?? (swarm && stream.chance(0.4) ? ([2 * SECOND, 30 * SECOND] as const) : null);
  if (length === null || length[1] === 0) return [];
  const spans: (readonly [Micros, Micros])[] = [];
  let at = drawMultiple(stream, length[1], 0.5, 4);
  while (at < end) {
    const until = at + intIn(stream, length);
    spans.push([at, until]);
    at = until + drawMultiple(stream, length[1], 0.5, 4);
  }
  return spans;
}
