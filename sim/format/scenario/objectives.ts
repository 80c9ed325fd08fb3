import {
  LONGEST_DURATION,
  SHARE_EXPECTED,
  SHARE_PATTERN,
  objectiveProperties,
  parseShare,
} from '../../index.ts';
import type { Objectives } from '../../index.ts';
import { durations, percentages, single } from '../yaml/quantity.ts';
import { optional, record } from '../yaml/record.ts';
import type { Shape } from '../yaml/shape.ts';

/** A share that people write as they are used to. */
const anyShare: Shape<number> = {
  ...single({
    expected: SHARE_EXPECTED,
    parse: parseShare,
    print: (share) => percentages.print(share),
    pattern: SHARE_PATTERN,
    unit: '%',
  }),
  schema: () => ({
    anyOf: [
      { type: 'string', pattern: `^${SHARE_PATTERN}$` },
      { type: 'number', minimum: 0, maximum: 1 },
    ],
  }),
};

const wait = single(durations, [1, LONGEST_DURATION]);

/** `objectives:` */
export const OBJECTIVES = optional(
  'objectives',
  record('the objectives: { served, outage, p50, p95, p99 }', [
    optional('served', anyShare, 'Min share of client requests that succeed.'),
    optional('outage', wait, 'Max time in which no client is served while one is waiting.'),
    optional('p50', wait, 'Max median request latency.'),
    optional('p95', wait, 'Max 95th percentile of request latency.'),
    optional('p99', wait, 'Max 99th percentile of request latency.'),
  ]),
  'Service-level objectives: a run that misses one fails. They are checked regardless of `properties`.',
);

/** What a scenario says of the properties that are checked. */
export interface Checks {
  /** Ids; absent: all. */
  readonly properties?: 'all' | readonly string[];
  readonly objectives?: Objectives;
}

/** The scenario with the objectives that it states among the properties that it names: nobody states one that is not to be checked. */
export function withObjectives<S extends Checks>(scenario: S): S {
  const { properties = 'all', objectives = {} } = scenario;
  if (properties === 'all') return scenario;
  const stated = objectiveProperties(objectives).map(({ id }) => id);
  const missing = stated.filter((id) => !properties.includes(id));
  return missing.length === 0 ? scenario : { ...scenario, properties: [...properties, ...missing] };
}
