import { HOUR, MILLISECOND } from '../../../sim/index.ts';
import { listOf } from '../../../sim/format/yaml/list-schema.ts';
import { MAX_RUN } from '../../../sim/format/scenario-defaults.ts';
import {
  bandwidths,
  durationRange,
  percentages,
  range,
  rates,
  single,
} from '../../../sim/format/yaml/quantity.ts';
import { DISK_LATENCY, NETWORK_FIELDS } from '../../../sim/format/scenario/scenario-keys.ts';
import { optional, record } from '../../../sim/format/yaml/record.ts';
import { count, countRange, oneOf, booleanSchema } from '../../../sim/format/yaml/scalars.ts';
import type { ValueOf, Schema } from '../../../sim/format/yaml/schema.ts';
import { drawnConfiguration } from '../configuration/configuration-schema.ts';
import { perNodeSchema } from '../configuration/node-configuration-schema.ts';
import { DISTANCE_FIELDS } from '../regions/region-schemas.ts';
import {
  CHAOS_KINDS,
  EPISODES,
  FEATURE_NAMES,
  PARTITION_SHAPES,
  THROUGH,
  SEED_MODES,
} from './scenario-keywords.ts';
import { MAX_QUEUE } from './defaults.ts';
import { FEATURE_DOCS } from './feature-docs.ts';
import type { Field } from '../../../sim/format/yaml/record.ts';

/** The schema of a scenario's `discovery` section. */
export const discoverySchema = record(
  'where controllers look for each other: { seeds, dns, registries, lies, truth }',
  [
    optional(
      'seeds',
      oneOf(SEED_MODES),
      "The seeds in each node's settings: `all` other nodes, `some` of them, `none`, or `any` of the three, drawn for each seed; without a service, `any` is not `none`. Default all.",
    ),
    optional(
      'dns',
      countRange(0, 5),
      'How many DNS resolvers there are: `dns1`, … Each returns the nodes of `cluster.nodes`, running or not. Default 0.',
    ),
    optional(
      'registries',
      countRange(0, 5),
      'How many registries there are: `registry1`, … Each returns the nodes that have registered recently. Default 0.',
    ),
    optional(
      'lies',
      range(percentages),
      'Share of the time, up to `truth`, in which a service responds wrongly, for 5 s to a minute each: it returns former or nonexistent nodes (_stale_), some of the nodes only (_partial_), no node (_missing_), or unknown and invalid addresses (_wrong_), or does not respond at all (_silent_). Default 0%.',
    ),
    optional(
      'truth',
      durationRange(0, MAX_RUN),
      "From then on all services respond correctly, at the latest when the run's faults end. Default: `duration`, when they end.",
    ),
  ],
);

/** A scenario's discovery services and seeds, which complement the controllers' own configuration. */
export type DiscoveryKeys = ValueOf<typeof discoverySchema>;

const anyTime = durationRange(0, Infinity);

const someTime = durationRange(1, Infinity);

/**
 * The schema of a client's attempt timeout or backoff, from 1 ms to 1 h. With less, refused clients
 * would retry in a busy loop.
 */
const pause = durationRange(MILLISECOND, HOUR);

/**
 * The schema of the time between generated faults, which is at least 10 ms. With less, all faults would be
 * active at once.
 */
const pace = durationRange(10 * MILLISECOND, MAX_RUN);

const share = single(percentages);

/** The max number of voters at the start of a run. */
export const MAX_NODES = 101;

/** The schema of a scenario's `cluster` section. */
export const clusterSchema = record('the cluster: { nodes, spares, config, … }', [
  optional(
    'nodes',
    countRange(1, MAX_NODES),
    'Voters at the start: `ctrl1`, `ctrl2`, … `--nodes` overrides it. Default 5.',
  ),
  optional(
    'spares',
    countRange(0, 20),
    'Additional nodes with blank disks. They are off until a `start`, and then become members through a `join`, discovery or a bootstrap. Default 0.',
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
    perNodeSchema,
    'Per-node settings. Only these keys are allowed, because leases, the bounds of properties and replicated state require the others to be equal. A node that does not exist in a run is ignored.',
  ),
]);

/** The cluster's size and settings. */
export type ClusterSettings = ValueOf<typeof clusterSchema>;

/** The schema of a scenario's `network` section. */
export const networkSchema = record(
  'the network: { latency, clientLatency, loss, duplicate, order, bandwidth, regions, … }',
  [
    ...NETWORK_FIELDS,
    optional(
      'bandwidth',
      single(bandwidths),
      'Bandwidth of each link, in bytes per second. Default: unlimited.',
    ),
    ...DISTANCE_FIELDS,
  ],
);

/** The behaviour of the network in the absence of faults. */
export type NetworkSettings = ValueOf<typeof networkSchema>;

/** The schema of a scenario's `disk` section. */
export const diskSchema = record('the disks: { latency, groupCommit }', [
  DISK_LATENCY,
  optional(
    'groupCommit',
    booleanSchema,
    'Whether the inputs that are waiting when a save begins share that save, as in a real controller. Default: true for controllers; otherwise false.',
  ),
]);

/** The behaviour of the disks in the absence of faults. */
export type DiskSettings = ValueOf<typeof diskSchema>;

/** The schema of a scenario's `workload` section. */
export const workloadSchema = record('the workload: { clients, rate, keys, mix, … }', [
  optional('clients', countRange(0, 50), 'How many clients there are: `client1`, `client2`, … Default 3.'),
  optional(
    'rate',
    range(rates),
    'Operations of all clients together. Default 5/s, or less if the clients cannot send that many: one for each client in eight latencies.',
  ),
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
  optional(
    'idle',
    anyTime,
    'The length of occasional idle periods, in which no client sends a request. Default: never.',
  ),
  optional(
    'through',
    oneOf(THROUGH),
    'Where clients send requests: the members, or the balancer alone. Default members.',
  ),
  optional(
    'visits',
    range(rates),
    'Various HTTP requests to the web listeners of the members, with `system: controllers`. Default: none.',
  ),
  optional(
    'lists',
    range(rates),
    "Operators' requests to list the controllers or the members, with `system: controllers`. Default: none.",
  ),
  optional(
    'attemptTimeout',
    pause,
    'Timeout of one attempt, after which a client tries another node. Default: as `electionTimeout`, but at least five one-way delays and a tenth of a second.',
  ),
  optional(
    'backoff',
    pause,
    'How long a client waits after a rejection without a redirect, drawn each time. Default 50ms..200ms.',
  ),
  optional(
    'patience',
    someTime,
    'Timeout of a whole operation; its outcome is then unknown. Most seeds raise the default if a client needs longer to try all members. Default 30s.',
  ),
  optional(
    'queue',
    countRange(1, MAX_QUEUE),
    "Max operations that wait at one client; more reads and writes are refused. An operator's action goes ahead of them, and is always sent. Default 8, or room for every operation if `rate` is omitted.",
  ),
]);

/** A scenario's settings for its clients. */
export type WorkloadSettings = ValueOf<typeof workloadSchema>;

/** The schema of a scenario's `chaos` section. */
export const chaosSchema = record('chaos: { every, kinds, … }', [
  optional(
    'preset',
    oneOf(['default'] as const),
    "`default`: the faults of the default scenario, with `system: controllers`. They exercise the four documented properties, and change none of the file's settings. The section's other keys replace those of the preset, and its `features` are added. The defaults of `cluster.spares`, `duration` and `exercise` are then 1, `70s..110s` and `[documented]`.",
  ),
  optional(
    'swarm',
    booleanSchema,
    'Whether settings that the file omits are drawn for each seed. Default false.',
  ),
  optional(
    'episodes',
    listOf(oneOf(EPISODES), 'episodes', { distinct: true }),
    'Sequences of faults and requests that the runs have, with `system: controllers`; the seed decides their times and targets. A run is extended to fit them, to at most 15 minutes, unless `--duration` is given. Default: none.',
  ),
  optional(
    'features',
    record(
      'the features with their shares of the seeds, as in { eviction: 30%, balancer: 20% }',
      FEATURE_NAMES.map((name) => optional(name, share, FEATURE_DOCS[name])),
    ),
    'The share of the seeds that have each feature, with `system: controllers`. A feature fills in only keys that the file omits. Default: none.',
  ),
  optional(
    'trialsFor',
    durationRange(1, MAX_RUN),
    'The time after the episodes that belongs to targeted faults, with `system: controllers`. Each waits for a step of a join, removal, transfer, election, snapshot or bootstrap. There a participant fails or is cut off, a message is delayed, or a competing request arrives. Default: none.',
  ),
  optional(
    'randomFor',
    durationRange(1, MAX_RUN),
    'The min time for the random faults, which come last. A run is extended to fit them and the targeted faults, unless `--duration` is given. Default: what is left of `duration`.',
  ),
  optional(
    'fullRecovery',
    share,
    'Share of the runs in which a short `recovery` is extended to the length that the liveness properties need. Default 0%.',
  ),
  optional('every', pace, 'Time from one fault to the next. Default 5s..40s.'),
  optional(
    'lasts',
    someTime,
    'How long a fault lasts. If the range includes the duration of an election, shorter and longer faults are equally likely. Default 1s..20s.',
  ),
  optional(
    'kinds',
    weights('the kinds of fault with their weights, as in { isolate: 2, crash: 1 }', CHAOS_KINDS),
    'The kinds of faults, and their weights. Default { isolate: 2, partition: 2, crash: 2 }.',
  ),
  optional(
    'absent',
    share,
    'The probability that a kind of fault is disabled for a seed. A fault that always occurs can mask the bugs that others would reveal. Default 0%.',
  ),
  optional('atLeader', share, 'Share of the faults that hit the leader. Default 50%.'),
  optional(
    'armed',
    share,
    'Share of the crashes that wait for a trigger, such as the n-th save. Default 0%.',
  ),
  optional(
    'partitions',
    weights('the shapes of partitions with their weights, as in { halves: 1, ring: 1 }', PARTITION_SHAPES),
    'The weights of the partition shapes. Default: 2 for `halves` and `minority`, and 1 for the others.',
  ),
]);

/** A scenario's settings for the faults that seeds generate. */
export type ChaosSettings = ValueOf<typeof chaosSchema>;

function weights<const W extends string>(
  expected: string,
  names: readonly W[],
): Schema<Readonly<Partial<Record<W, number>>>> {
  const fields: Field<W, number, true>[] = names.map((name) =>
    optional(name, count(0, 1000), `Weight of ${name}.`),
  );
  return record(expected, fields);
}
