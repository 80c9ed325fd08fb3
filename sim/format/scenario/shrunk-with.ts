import { isShrunk } from '../../index.ts';
import type { CommonScenario, FailureRate } from '../../index.ts';
import { optional, record, required } from '../yaml/record.ts';
import { text } from '../yaml/scalars.ts';
import { UNREADABLE } from '../yaml/schema.ts';
import type { Schema } from '../yaml/schema.ts';
import { propertySchema } from './scenario-keys.ts';

const rateText = text('failures and runs, such as 17/20', '[0-9]{1,9}/[1-9][0-9]{0,8}');

const rateSchema: Schema<FailureRate> = {
  ...rateText,
  read(node, location) {
    const written = rateText.read(node, location);
    if (written === UNREADABLE) return UNREADABLE;
    const [failures = 0, runs = 0] = written.split('/').map(Number);
    return { failures, runs };
  },
  print: ({ failures, runs }) => `${failures}/${runs}`,
};

/** The `shrunkWith` key of a scenario file. */
export const SHRUNK_WITH = optional(
  'shrunkWith',
  record('what shrinking recorded: { simulator, property }', [
    required(
      'simulator',
      text('the digest of a simulator', '[0-9a-z]+', 64),
      'Digest of the code of Lockstep.',
    ),
    required('property', propertySchema, 'Id of the violated property.'),
    optional(
      'go',
      text('a version of Go', 'go[0-9a-z.+]+', 64),
      'The version that has built the Go programs.',
    ),
    optional('nearby', rateSchema, 'How often nearby runs failed.'),
  ]),
  'Shrinking writes it. If the run of the file passes, Lockstep checks this property in nearby runs before it reports a pass.',
);

/** The failure that a scenario was shrunk from. */
export interface StoredFailure {
  /** The digest of the simulator that shrank the scenario, or null if the file does not record it. */
  readonly simulator: string | null;
  readonly property: string;
  /** The Go version that built the system's Go programs, if the file records one. */
  readonly go?: string;
  readonly nearby?: FailureRate;
}

/**
 * Returns the failure that a scenario was shrunk from, or null if the shrinker did not write the scenario. A
 * file without `shrunkWith` is recognized by the summary that the shrinker writes, or by its name and its
 * single property.
 */
export function storedFailure({
  name,
  summary,
  properties,
  shrunkWith,
}: CommonScenario): StoredFailure | null {
  if (shrunkWith !== undefined) return shrunkWith;
  const only = isShrunk(name) && properties !== 'all' && properties?.length === 1 ? properties[0] : undefined;
  const property = only ?? /^([a-z][a-z0-9-]*) as in .+?, seed /.exec(summary)?.[1];
  return property === undefined ? null : { simulator: null, property };
}
