import { HOUR, MILLISECOND } from '../../sim/index.ts';
import { faultVariants } from '../../sim/format/faults/fault-shapes.ts';
import { keyedUnion } from '../../sim/format/yaml/keyed-union.ts';
import { listOf } from '../../sim/format/yaml/list-shape.ts';
import { MAX_RUN } from '../../sim/format/scenario-defaults.ts';
import {
  bandwidths,
  durationRange,
  durations,
  percentages,
  range,
  rates,
  single,
} from '../../sim/format/yaml/quantity.ts';
import {
  MACHINE_FIELDS,
  NETWORK_DOC,
  NETWORK_FIELDS,
  SEED,
  SUMMARY,
  propertyList,
} from '../../sim/format/scenario/scenario-keys.ts';
import { SHRUNK_WITH } from '../../sim/format/scenario/shrunk-with.ts';
import { OBJECTIVES } from '../../sim/format/scenario/objectives.ts';
import { optional, record, required } from '../../sim/format/yaml/record.ts';
import type { Field } from '../../sim/format/yaml/record.ts';
import { count, countRange, oneOf, text, truth } from '../../sim/format/yaml/scalars.ts';
import { UNREADABLE } from '../../sim/format/yaml/shape.ts';
import type { Shape, ValueOf } from '../../sim/format/yaml/shape.ts';
import type { DocumentKind } from '../../sim/format/yaml/yaml-source.ts';
import { printInLines } from '../../sim/format/yaml/print-in-lines.ts';
import { drawnConfiguration } from '../configuration/configuration-shape.ts';
import { perNodeShape } from '../configuration/node-configuration-shape.ts';
import {
  wordOf,
  CHAOS_KINDS,
  EPISODES,
  PARTITION_SHAPES,
  SYSTEM_KINDS,
  THROUGH,
  SEEDS_WORDS,
} from './scenario.ts';
import type { ScenarioAction, Scenario, SystemKind } from './scenario.ts';
import { balancerShape } from './balancer-shape.ts';
import { FAULT_NAMES } from './node-shapes.ts';
import { operatorVariants } from './operator-shapes.ts';
import { requestShape } from './request-shapes.ts';

/** `discovery:` */
const discoveryShape = record(
  'where controllers look for each other: { seeds, dns, registries, lies, truth }',
  [
    optional(
      'seeds',
      oneOf(SEEDS_WORDS),
      "Whom each node's settings name: `all` others, `some` of them, `none`, or `any` of the three, drawn for each seed; without a service, `any` is not `none`. Default all.",
    ),
    optional(
      'dns',
      countRange(0, 5),
      'How many DNS resolvers there are: `dns1`, … Each names the nodes of `cluster.nodes`, running or not. Default 0.',
    ),
    optional(
      'registries',
      countRange(0, 5),
      'How many registries there are: `registry1`, … Each names the nodes that have entered themselves lately. Default 0.',
    ),
    optional(
      'lies',
      range(percentages),
      'Share of the time, up to `truth`, in which a service responds wrongly, for 5 s to a minute each: it names nodes that were there once or never (_stale_), some of the nodes only (_partial_), no node (_missing_), or unknown and invalid addresses (_wrong_), or does not respond at all (_silent_). Default 0%.',
    ),
    optional(
      'truth',
      durationRange(0, MAX_RUN),
      "From then on all services respond correctly, at the latest when the run's faults end. Default: `duration`, when they end.",
    ),
  ],
);

/** Where controllers look for each other, beside what their configuration says. */
export type DiscoveryKeys = ValueOf<typeof discoveryShape>;

/** What a scenario file must hold. */
export const SCENARIO_DOCUMENT: DocumentKind = {
  noun: 'scenario',
  expected: 'a scenario: at least name and summary',
};

const anyTime = durationRange(0, Infinity);
const someTime = durationRange(1, Infinity);
/** Shorter ones have clients ask without end while they are refused. */
const pause = durationRange(MILLISECOND, HOUR);
/** Faults that come faster are all in force at once. */
const pace = durationRange(10 * MILLISECOND, MAX_RUN);
const share = single(percentages);

/** `system:` */
export const systemShape: Shape<SystemKind> = oneOf(SYSTEM_KINDS);

/** `cluster:` */
export const clusterShape = record('the cluster: { nodes, spares, config, … }', [
  optional(
    'nodes',
    countRange(1, 101),
    'Voters at the start: `ctrl1`, `ctrl2`, … `--nodes` overrides it. Default 5.',
  ),
  optional(
    'spares',
    countRange(0, 20),
    'Further nodes with blank disks, off until a `start`, in the cluster after a `join`. Default 0.',
  ),
  optional(
    'preferredLeaders',
    countRange(0, 101),
    "Number of initial voters, the last ones, that are preferred as leaders (OpenZiti's `preferredLeader`): another leader hands over to one of them after 10 s. Default 0.",
  ),
  optional(
    'starts',
    durationRange(0, MAX_RUN),
    'Each node is powered on for the first time at a time drawn from this, such as `0s..60s`. Default: all at once, at the start.',
  ),
  optional(
    'config',
    drawnConfiguration,
    'The settings of a controller, the same on all nodes. With `discovery: { bootstrapExpect: 3 }`, all nodes are blank at first, and that many of them bootstrap the cluster together; without it, the cluster exists from the start.',
  ),
  optional(
    'perNode',
    perNodeShape,
    'Per-node settings: these keys alone, because leases, the bounds of properties and what the cluster agrees on rest on the others being the same. A node that a seed does not have is left out.',
  ),
]);

/** The cluster's size and settings. */
export type ClusterSettings = ValueOf<typeof clusterShape>;

const network = record('the network: { latency, clientLatency, loss, duplicate, order, bandwidth }', [
  ...NETWORK_FIELDS,
  optional('bandwidth', single(bandwidths), 'Bytes a second on each link. Default: unlimited.'),
]);

/** The network where no fault says otherwise. */
export type NetworkSettings = ValueOf<typeof network>;

/** `workload:` */
export const workloadShape = record('the workload: { clients, rate, keys, mix, … }', [
  optional('clients', countRange(0, 50), 'How many clients there are: `client1`, `client2`, … Default 3.'),
  optional('rate', range(rates), 'Operations of all clients together. Default 5/s.'),
  optional('keys', countRange(1, 100), 'How many keys they write and read. Default 5.'),
  optional(
    'mix',
    record('weights of the operations: { put, cas, get }', [
      optional('put', count(0, 1000), 'Weight of writes.'),
      optional('cas', count(0, 1000), 'Weight of compare-and-set.'),
      optional('get', count(0, 1000), 'Weight of reads.'),
    ]),
    'How often clients write, compare and set, and read. Default { put: 4, cas: 2, get: 4 }.',
  ),
  optional(
    'bursts',
    share,
    'Share of the operations that are a burst: several at once from one client. Default 0%.',
  ),
  optional('idle', anyTime, 'Now and then no client sends a request for that long. Default: never.'),
  optional(
    'through',
    oneOf(THROUGH),
    'Where clients send requests: the members, or the balancer alone. Default members.',
  ),
  optional(
    'visits',
    range(rates),
    'HTTP requests of all sorts to the web listeners of the members, with `system: controllers`. Default: none.',
  ),
  optional(
    'attemptTimeout',
    pause,
    'Timeout of one attempt, after which a client tries another node. Default: as `electionTimeout`, but at least five one-way delays and a tenth of a second.',
  ),
  optional(
    'backoff',
    pause,
    'How long it waits after a refusal that names no other node, drawn for each. Default 50ms..200ms.',
  ),
  optional('patience', someTime, 'Timeout of a whole operation; its outcome is then unknown. Default 30s.'),
  optional(
    'queue',
    countRange(1, 1000),
    'Max operations that wait at one client; more are refused. Default 8.',
  ),
]);

/** What the clients do. */
export type WorkloadSettings = ValueOf<typeof workloadShape>;

/** `chaos:` */
export const chaosShape = record('chaos: { every, kinds, … }', [
  optional('swarm', truth, 'Whether each seed draws whatever the file leaves out. Default false.'),
  optional(
    'episodes',
    listOf(oneOf(EPISODES), 'episodes', { distinct: true }),
    'Sequences of faults and requests that every run has, with `system: controllers`; the seed decides their times and targets. A run is lengthened to hold them, to at most 15 minutes, unless `--duration` is given. Default: none.',
  ),
  optional('every', pace, 'Time from one fault to the next. Default 5s..40s.'),
  optional(
    'lasts',
    someTime,
    'How long a fault lasts. Where the range reaches to both sides of the time that an election takes, as often shorter as longer. Default 1s..20s.',
  ),
  optional(
    'kinds',
    weights('the kinds of fault with their weights, as in { isolate: 2, crash: 1 }', CHAOS_KINDS),
    'What may happen, and how often. Default { isolate: 2, partition: 2, crash: 2 }.',
  ),
  optional(
    'absent',
    share,
    'Chance for each kind not to occur in a seed at all: a fault that is always there hides what others would show. Default 0%.',
  ),
  optional('atLeader', share, 'Share of the faults that hit the leader. Default 50%.'),
  optional('armed', share, 'Share of the crashes that wait for a moment, such as the n-th save. Default 0%.'),
  optional(
    'partitions',
    weights('the shapes of partitions with their weights, as in { halves: 1, ring: 1 }', PARTITION_SHAPES),
    'How partitions look. Default: all shapes alike.',
  ),
]);

/** How faults are drawn from the seed. */
export type ChaosSettings = ValueOf<typeof chaosShape>;

const properties: Shape<'all' | readonly string[]> = {
  expected: `all, or ${propertyList.expected}`,
  read(node, place) {
    if ('items' in node) return propertyList.read(node, place);
    if (node.value === 'all') return 'all';
    place.complain(node, { expected: this.expected });
    return UNREADABLE;
  },
  print: (value) => (value === 'all' ? value : propertyList.print(value)),
  schema: () => ({ anyOf: [{ const: 'all' }, propertyList.schema()] }),
};

/** One item of `faults:`. */
export const actionShape: Shape<ScenarioAction> = keyedUnion<ScenarioAction>({
  noun: 'fault',
  variants: [...faultVariants(FAULT_NAMES), ...operatorVariants],
  common: ['at', 'for', 'by'],
  wordOf,
});

/** A whole scenario file. */
export const scenarioShape: Shape<Scenario> = record(SCENARIO_DOCUMENT.expected, [
  required(
    'name',
    text(
      'a name of small letters, digits and hyphens, such as status-convergence',
      '[a-z][a-z0-9]*(-[a-z0-9]+)*',
      60,
    ),
    'What `--scenario` calls it: small letters, digits and hyphens.',
  ),
  SUMMARY,
  optional(
    'requirements',
    listOf(text('the id of a requirement, such as S1.5', '[A-Z]\\d+(\\.\\d+)?', 10), 'ids of requirements', {
      distinct: true,
    }),
    'The ids of the requirements that it covers.',
  ),
  SEED,
  optional(
    'system',
    systemShape,
    'What is simulated. `raft`: plain Raft members; `controllers`: controllers, with everything that they do above Raft; `either`: one or the other, as the seed decides. Default raft.',
  ),
  optional('cluster', clusterShape, 'The nodes and their settings.'),
  optional('network', network, NETWORK_DOC),
  ...MACHINE_FIELDS,
  optional(
    'workload',
    workloadShape,
    'What the clients do, each one operation after the other. They also try spares that have not been started, and wait `attemptTimeout` for each: with many spares the first responses come late. Late in the recovery each client writes and reads again, twice.',
  ),
  optional(
    'balancer',
    balancerShape,
    "A load balancer in front of the controllers, as HAProxy is with `option httpchk GET /health-checks/controller/raft` and `http-check expect status 200`. Clients are sent to the servers that are up.\n\nA number without a unit counts milliseconds, as in HAProxy: `inter: 2000` is 2 s. A server that does not respond is down after up to `fall` × (`inter` + the time that a check may take): 12 s with HAProxy's defaults. A member that is paused takes no connection here, while the kernel of a real machine does.",
  ),
  optional(
    'discovery',
    discoveryShape,
    "Where controllers look for each other, with `system: controllers`: seeds in each node's settings, and services that they query. Services are outside the cluster, where no faults are injected: a node that is isolated still reaches them, unless `clients` is true.",
  ),
  optional(
    'duration',
    durationRange(1, MAX_RUN),
    "Duration of the faults and the workload; `--duration` overrides it. Of a range, each seed draws a length, short ones more often, so that long runs do not take most of a campaign's time. Default 5m.",
  ),
  optional(
    'recovery',
    single(durations, [0, MAX_RUN]),
    'Then everything is healed and restarted, and liveness properties have this long to hold. Default: `60s`, or longer where the timeouts need it.',
  ),
  optional(
    'faults',
    listOf(actionShape, 'faults'),
    'What happens at fixed times: faults, and operator requests.',
  ),
  optional(
    'requests',
    listOf(requestShape, 'requests'),
    "Clients' operations at fixed times, in addition to the workload.",
  ),
  optional('chaos', chaosShape, 'The faults that are drawn from the seed. Without this key there are none.'),
  OBJECTIVES,
  optional('properties', properties, 'The ids of the properties that are checked. Default all.'),
  optional(
    'exercise',
    propertyList,
    'The ids of properties that a campaign must have checked; otherwise it ends with exit code 4.',
  ),
  SHRUNK_WITH,
]);

function weights<const W extends string>(
  expected: string,
  words: readonly W[],
): Shape<Readonly<Partial<Record<W, number>>>> {
  const fields: Field<W, number, true>[] = words.map((word) =>
    optional(word, count(0, 1000), `Weight of ${word}.`),
  );
  return record(expected, fields);
}

/** Writes a scenario as a file that {@link parseScenario} reads as the same scenario. */
export function printScenario(scenario: Scenario): string {
  return printInLines(scenarioShape.print(scenario));
}
