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
import type { Schema } from '../yaml/schema.ts';
import { measureObjectivesSchema } from './measure-objectives.ts';

/** The schema of a fraction, written as a percentage or as a number from 0 to 1. */
const anyShare: Schema<number> = {
  ...single({
    expected: SHARE_EXPECTED,
    parse: parseShare,
    print: (share) => percentages.print(share),
    pattern: SHARE_PATTERN,
    unit: '%',
  }),
  jsonSchema: () => ({
    anyOf: [
      { type: 'string', pattern: `^${SHARE_PATTERN}$` },
      { type: 'number', minimum: 0, maximum: 1 },
    ],
  }),
};

const wait = single(durations, [1, LONGEST_DURATION]);

/** The `objectives` key of a scenario file. */
export const OBJECTIVES = optional(
  'objectives',
  record('the objectives: { served, outage, recovery, p50, p95, p99, measures }', [
    optional('served', anyShare, 'Min share of client requests that succeed.'),
    optional('outage', wait, 'Max time in which no client is served while one is waiting.'),
    optional('recovery', wait, 'Max time from the end of a fault to the next served request.'),
    optional('p50', wait, 'Max median request latency.'),
    optional('p95', wait, 'Max 95th percentile of request latency.'),
    optional('p99', wait, 'Max 99th percentile of request latency.'),
    optional(
      'measures',
      measureObjectivesSchema(anyShare),
      'Limits on any measure, by its name, such as `{ failoverMs: { max: 10s } }`. `max`, `p99`, `p50` and `mean` are upper limits, and `min` and `share` lower ones.',
    ),
  ]),
  'Service-level objectives: a run that misses one fails. They are checked regardless of `properties`.',
);

/** The keys of a scenario that select the properties to check. */
export interface Checks {
  /** The ids of the properties to check. Default: all. */
  readonly properties?: 'all' | readonly string[];
  readonly objectives?: Objectives;
}

/**
 * Returns the scenario with the properties of its objectives added to `properties`, because a stated
 * objective is always checked.
 */
export function withObjectives<S extends Checks>(scenario: S): S {
  const { properties = 'all', objectives = {} } = scenario;
  if (properties === 'all') return scenario;
  const stated = objectiveProperties(objectives).map(({ id }) => id);
  const missing = stated.filter((id) => !properties.includes(id));
  return missing.length === 0 ? scenario : { ...scenario, properties: [...properties, ...missing] };
}
