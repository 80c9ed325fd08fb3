import { isMap, isScalar } from 'yaml';
import { nodeSchema } from '../../../sim/format/faults/node-name-schemas.ts';
import { listOf } from '../../../sim/format/yaml/list-schema.ts';
import { durationRange, durations, single } from '../../../sim/format/yaml/quantity.ts';
import { optional, record, required } from '../../../sim/format/yaml/record.ts';
import { text } from '../../../sim/format/yaml/scalars.ts';
import { UNREADABLE } from '../../../sim/format/yaml/schema.ts';
import type { Schema } from '../../../sim/format/yaml/schema.ts';
import type { YamlValue } from '../../../sim/format/yaml/yaml-source.ts';
import { HOUR } from '../../../sim/index.ts';

/** The names of the nodes in each region. */
export type Regions = Readonly<Record<string, readonly string[]>>;

const MAX_REGIONS = 50;

/** The pattern of the names of the nodes that can be in a region. */
export const NODE_PATTERN = '(?:ctrl|client)[1-9]\\d{0,2}|operator|balancer';

/** The pattern of a region's name. */
export const REGION_PATTERN = '[A-Za-z][A-Za-z0-9_-]*';

const regionName = text('the name of a region, such as eu-west', REGION_PATTERN, 60);

const nodes = listOf(
  nodeSchema('located', NODE_PATTERN, 'a node such as ctrl1, client1 or balancer'),
  'nodes',
);

const regionsSchema: Schema<Regions> = {
  expected: `up to ${MAX_REGIONS} regions with their nodes, as in { eu: [ctrl1, ctrl2], us: [ctrl3, client1] }`,
  read(node, location) {
    if (!isMap(node) || node.items.length > MAX_REGIONS || !node.items.every(({ key }) => isScalar(key))) {
      location.report(node, { expected: this.expected });
      return UNREADABLE;
    }
    const names = node.items.map(({ key }) => regionName.read(key as YamlValue, location));
    if (!names.every((name) => name !== UNREADABLE)) return UNREADABLE;
    return record(
      this.expected,
      [...new Set(names)].map((name) => required(name, nodes, '')),
    ).read(node, location);
  },
  print: (regions) => regions,
  jsonSchema: () => ({
    type: 'object',
    maxProperties: MAX_REGIONS,
    propertyNames: regionName.jsonSchema(),
    additionalProperties: nodes.jsonSchema(),
  }),
};

/** The keys of a scenario's `network` that describe distance. */
export const DISTANCE_FIELDS = [
  optional(
    'regions',
    regionsSchema,
    'The nodes in each region, as in `{ eu: [ctrl1, ctrl2, client1], us: [ctrl3, balancer] }`. Every member needs a region, and a run is incomplete if a client or its balancer has none. `latency` and `clientLatency` apply within a region. A `partition` can name regions. Default: none.',
  ),
  optional(
    'distances',
    listOf(
      record('a distance: { between, latency }', [
        required(
          'between',
          listOf(regionName, 'regions', { min: 2, distinct: true }),
          'Two or more regions.',
        ),
        required('latency', durationRange(0, HOUR), 'One-way delay between any two of them.'),
      ]),
      'distances',
      { max: MAX_REGIONS * MAX_REGIONS },
    ),
    'The one-way delays between regions, as in `[{ between: [eu, us], latency: 40ms..45ms }]`. `between` names two or more regions, and every pair needs a distance. If several items name a pair, the last applies.',
  ),
  optional(
    'workingLatency',
    single(durations, [0, HOUR]),
    "A link that a `slow` fault delays by no more than this still counts as working, and the time limits of properties allow for it. Default: the longest delay among the file's `slow` faults that the timeouts tolerate, up to 200ms; in a shrunk scenario, `latency`.",
  ),
] as const;
