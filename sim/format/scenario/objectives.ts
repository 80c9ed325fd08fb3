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
    optional('served', anyShare, 'In which share of their requests clients get what they ask for.'),
    optional('outage', wait, 'For how long no client may be served, while one asks.'),
    optional('p50', wait, 'How long half of the requests may wait for an answer.'),
    optional('p95', wait, 'How long 95 of a hundred requests may wait for an answer.'),
    optional('p99', wait, 'How long 99 of a hundred requests may wait for an answer.'),
  ]),
  'What clients are promised: a run that misses it fails. It is checked whatever `properties` names.',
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
