import { MILLISECOND, SECOND } from 'lockstep';
import type { Fault, InputParts, Micros, RandomSource, TimedFault, TimedRequest } from 'lockstep';
import { FOREIGN, SPARE, addressOf, foundersOf } from './site.ts';
import type { Site } from './site.ts';

/** The time by which the cluster has usually formed, and that after which only the long isolation begins. */
const FORMED = 12 * SECOND;
const LAST_FAULT = 48 * SECOND;

/** The simulator drops the faults and requests that begin after the system's duration of one minute. */
const LAST_START = 59 * SECOND;

/** An isolation that outlasts the threshold of the leaderless warning. A few outlast every backoff of TCP too. */
const LONG_ISOLATION = { usual: [21 * SECOND, 26 * SECOND], rare: [45 * SECOND, 120 * SECOND] } as const;

/** The pause after a fault. Most outlast the 3 s, and the others let the next fault meet a reconnection. */
const PAUSE = { short: [0, 2 * SECOND], long: [3_200 * MILLISECOND, 6 * SECOND] } as const;

/** The ranges of a fault's duration, in milliseconds. They have no gaps, because each backoff has its own worst one. */
const DURATIONS = [
  [300, 700],
  [700, 1_500],
  [1_500, 3_000],
  [3_000, 6_000],
  [6_000, 9_000],
  [6_000, 12_000],
] as const;

/** A power loss after which the machine is back before its peers have replaced or closed its silent connections. */
const QUICK_RESTART = {
  after: [10 * MILLISECOND, 300 * MILLISECOND],
  downFor: [100 * MILLISECOND, 1_500 * MILLISECOND],
} as const;

/** Draws a fault of the kinds that the model gets. */
function lastingFault(random: RandomSource, nodes: readonly string[]): Fault & { readonly for: Micros } {
  const [node = '', peer = '', ...others] = random.shuffle(nodes);
  const split = random.int(0, others.length - 1);
  const groups = [
    [node, ...others.slice(0, split)],
    [peer, ...others.slice(split)],
  ];
  const [shortest, longest] = random.pick(DURATIONS);
  const slowest = random.pick([300, 600, 1_500]) * MILLISECOND;
  const fault = random.pick<Fault>([
    { kind: 'partition', groups },
    { kind: 'partition', groups, oneWay: true },
    { kind: 'partition', groups: [[node], [peer]] },
    { kind: 'isolate', node },
    { kind: 'crash', node },
    { kind: 'crash', node, signal: 'SIGKILL', stays: 'down' },
    { kind: 'pause', node, for: 0 },
    { kind: 'slow', target: node, latency: [slowest / 2, slowest] },
  ]);
  return { ...fault, for: random.int(shortest * MILLISECOND, longest * MILLISECOND) };
}

/**
 * Resets a connection of a node, or silences one or two. A pair of nodes can have a second one that is not in use. A node
 * that then restarts meets peers that get no reset, and so still hold a connection to its predecessor.
 */
function brokenConnections(random: RandomSource, node: string, at: Micros): readonly TimedFault[] {
  const silent: TimedFault = { at, fault: { kind: 'blackhole', node } };
  const restart: TimedFault = {
    at: at + random.int(...QUICK_RESTART.after),
    fault: { kind: 'crash', node, for: random.int(...QUICK_RESTART.downFor) },
  };
  return random.pick([
    [silent],
    [silent, silent],
    [silent, silent],
    [silent, silent, restart],
    [silent, silent, restart],
    [{ at, fault: { kind: 'isolate', node, only: 'connection' } }],
  ]);
}

/** Draws faults one after another, of which some overlap. A long isolation comes last, and its end is the run's. */
function drawFaults(random: RandomSource, nodes: readonly string[]): TimedFault[] {
  const faults: TimedFault[] = [];
  const member = (): string => random.pick(nodes.filter((each) => each !== SPARE));
  let [at, isQuiet] = [random.pick([FORMED, FORMED, random.int(0, FORMED)]), false];
  while (at < LAST_FAULT) {
    let end = at;
    const add = (from: Micros, fault: Fault & { readonly for?: Micros }): void => {
      faults.push({ at: from, fault });
      end = Math.max(end, from + (fault.for ?? 0));
    };
    // Without an open connection, the simulator would silence a later one, at a time that the observer does not learn.
    if (!isQuiet || random.chance(0.6)) add(at, lastingFault(random, nodes));
    else for (const each of brokenConnections(random, member(), at)) add(each.at, each.fault);
    if (end > at && random.chance(0.3))
      add(random.int(at, Math.min(end, LAST_FAULT)), lastingFault(random, nodes));
    isQuiet = random.chance(0.8);
    at = end + random.int(...(isQuiet ? PAUSE.long : PAUSE.short));
  }
  const [min, max] = random.chance(0.1) ? LONG_ISOLATION.rare : LONG_ISOLATION.usual;
  return [
    ...faults,
    { at: Math.min(at, LAST_START), fault: { kind: 'isolate', node: member(), for: random.int(min, max) } },
  ];
}

/** Draws what operators ask for, whatever faults there are at that time. */
function drawRequests(random: RandomSource, site: Site): TimedRequest[] {
  const founders = foundersOf(site);
  const add = (name: string): string => `POST /members?address=${addressOf(name)}`;
  const removed = random.pick(founders);
  const routes = [
    add(SPARE),
    add(FOREIGN),
    add(removed),
    `POST /leader?to=${random.pick(founders)}`,
    ...(random.chance(0.6) ? [`DELETE /members/${removed}`, add(removed)] : []),
  ];
  const operate = (at: Micros, node: string, route: string): TimedRequest => ({
    at,
    node,
    body: { call: 'operate', with: [route] },
  });
  return [
    operate(SECOND, FOREIGN, 'POST /init'),
    ...[FOREIGN, ...(site.isFirewalled ? [] : [SPARE])].map((name) =>
      operate(random.int(FORMED - 3 * SECOND, FORMED), random.pick(founders), add(name)),
    ),
    ...routes.map((route) => operate(random.int(FORMED, LAST_START), random.pick(founders), route)),
  ].toSorted((a, b) => a.at - b.at);
}

/** Generates a run for the four specifications, on the network for which the 3 s are documented. */
export function watchedPlan(random: RandomSource, input: InputParts, site: Site): Partial<InputParts> {
  const faults = drawFaults(random, [...foundersOf(site), SPARE]);
  const [min, max] = random.pick([
    [50, 200],
    [50, 200],
    [180, 200],
    [0.1, 1],
  ] as const);
  return {
    faults,
    requests: drawRequests(random, site),
    network: { ...input.network, latency: [min * MILLISECOND, max * MILLISECOND], loss: 0 },
    disk: { ...input.disk, latency: [MILLISECOND / 2, 5 * MILLISECOND] },
  };
}
