import type { Micros } from '../../../sim/index.ts';
import { durationRange, durations, single } from '../../../sim/format/yaml/quantity.ts';
import type { Range } from '../../../sim/format/yaml/quantity.ts';
import type { AnyField } from '../../../sim/format/yaml/record.ts';
import { count, countRange, booleanSchema } from '../../../sim/format/yaml/scalars.ts';
import { mapSchema } from '../../../sim/format/yaml/schema.ts';
import type { Schema } from '../../../sim/format/yaml/schema.ts';
import { goValueOf } from './go-value.ts';

/** A schema that accepts any value without inspecting it. */
export const anything: Schema<null> = {
  expected: 'anything',
  read: () => null,
  print: () => null,
  jsonSchema: () => ({}),
};

/**
 * The value schemas for one kind of file. A scenario may state ranges, while a controller's own file states
 * single values.
 */
export interface ValueSchemas {
  /** Returns the schema of a duration within inclusive bounds. */
  duration(min: Micros, max: Micros): Schema<Range>;
  /** Returns the schema of an integer within inclusive bounds. */
  count(min: number, max: number): Schema<Range>;
  /** The schema of a boolean. */
  readonly boolean: Schema<boolean>;
  /**
   * Returns the schema fields for keys that have no effect in a simulation. A scenario validates their
   * values. A controller's own file accepts any value, because OpenZiti's rules are checked separately.
   */
  unused(keys: readonly AnyField[]): readonly AnyField[];
}

/** The value schemas for a configuration inside a scenario, which allow ranges. */
export const RANGE_VALUES: ValueSchemas = {
  duration: durationRange,
  count: countRange,
  boolean: booleanSchema,
  unused: (keys) => keys,
};

/** The value schemas for a controller's own file. */
export const SINGLE_VALUES: ValueSchemas = {
  duration: (min, max) => asRange(single(durations, [min, max])),
  count: (min, max) => asRange(count(min, max)),
  boolean: {
    ...booleanSchema,
    /**
     * Parses a boolean as OpenZiti does, which compares the text case-insensitively. `True`, `yes` and
     * `"true"` are therefore all true.
     */
    read(node, location) {
      const { text } = goValueOf(node);
      return /^(true|false)$/i.test(text)
        ? text.toLowerCase() === 'true'
        : booleanSchema.read(node, location);
    },
  },
  // These keys are validated separately, by OpenZiti's own rules.
  unused: (keys) => keys.map((key) => ({ ...key, schema: anything })),
};

/** Wraps the schema of a single number so that it yields a range with equal ends. */
function asRange(schema: Schema<number>): Schema<Range> {
  return mapSchema(
    schema,
    (value) => [value, value] as const,
    ([value]) => value,
  );
}
