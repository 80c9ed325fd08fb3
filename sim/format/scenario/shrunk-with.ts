import type { CommonScenario, FailureRate } from '../../index.ts';
import { ifDefined } from '../yaml/if-defined.ts';
import { optional, record, required } from '../yaml/record.ts';
import { seedSchema } from '../seed.ts';
import { listOf } from '../yaml/list-schema.ts';
import { count, text } from '../yaml/scalars.ts';
import { UNREADABLE } from '../yaml/schema.ts';
import type { Schema } from '../yaml/schema.ts';
import { propertySchema } from './scenario-keys.ts';

/** The version of shrunk scenarios. It rises when a key that they omit gets another default; see `migrateShrunk`. */
export const SHRUNK_VERSION = 2;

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
    optional('version', count(1, SHRUNK_VERSION), 'The version of the file format. Default 1.'),
    optional(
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
    optional(
      'seeds',
      listOf(seedSchema, 'seeds'),
      'The seeds of which one has failed, if the file has no `seed`.',
    ),
    optional('nearby', rateSchema, 'How often nearby runs failed.'),
    optional(
      'origin',
      text('the text that shrinking wrote', '[A-Za-z0-9+/=]+', 1 << 18),
      'The run that was shrunk, compressed. A fix must pass it too.',
    ),
  ]),
  'Shrinking writes it. If the run of the file passes, Lockstep checks this property in nearby runs before it reports a pass.',
);

/** Returns the `shrunkWith` of a new shrunk scenario. */
export function shrunkWithOf(
  property: string,
  simulator: string | undefined,
): NonNullable<CommonScenario['shrunkWith']> {
  return { version: SHRUNK_VERSION, ...ifDefined('simulator', simulator), property };
}
