import { isShrunk } from '../../index.ts';
import type { CommonScenario } from '../../index.ts';
import { optional, record, required } from '../yaml/record.ts';
import { text } from '../yaml/scalars.ts';
import { propertySchema } from './scenario-keys.ts';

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
  ]),
  'Shrinking writes it. If the file passes under another simulator or Go, Lockstep tries other seeds and timings of its plan against this property before it reports a pass.',
);

/** The failure that a scenario was shrunk from. */
export interface StoredFailure {
  /** The digest of the simulator that shrank the scenario, or null if the file does not record it. */
  readonly simulator: string | null;
  readonly property: string;
  /** The Go version that built the system's Go programs, if the file records one. */
  readonly go?: string;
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
