import type { Micros } from '../../sim/index.ts';
import { durationRange, durations, single } from '../../sim/format/yaml/quantity.ts';
import type { Range } from '../../sim/format/yaml/quantity.ts';
import type { AnyField } from '../../sim/format/yaml/record.ts';
import { count, countRange, booleanSchema } from '../../sim/format/yaml/scalars.ts';
import { mapSchema } from '../../sim/format/yaml/shape.ts';
import type { Schema } from '../../sim/format/yaml/shape.ts';
import { goValueOf } from './go-value.ts';

/** Not looked into. */
export const anything: Schema<null> = {
  expected: 'anything',
  read: () => null,
  print: () => null,
  jsonSchema: () => ({}),
};

/** How a value is stated: a scenario may give a range to draw from, a controller's own file gives one value. */
export interface Form {
  /** A duration within bounds, both included. */
  duration(min: Micros, max: Micros): Schema<Range>;
  /** A whole number within bounds, both included. */
  count(min: number, max: number): Schema<Range>;
  /** `true` or `false`. */
  readonly truth: Schema<boolean>;
  /** Keys without an effect: how far their values are looked into. */
  idle(keys: readonly AnyField[]): readonly AnyField[];
}

/** In a scenario. */
export const DRAWN: Form = {
  duration: durationRange,
  count: countRange,
  truth: booleanSchema,
  idle: (keys) => keys,
};

/** In a controller's own file. */
export const PLAIN: Form = {
  duration: (min, max) => alone(single(durations, [min, max])),
  count: (min, max) => alone(count(min, max)),
  truth: {
    ...booleanSchema,
    /** OpenZiti compares the text, and ignores its case: `True`, `yes` and `"true"` are true as well. */
    read(node, place) {
      const { text } = goValueOf(node);
      return /^(true|false)$/i.test(text) ? text.toLowerCase() === 'true' : booleanSchema.read(node, place);
    },
  },
  // They are OpenZiti's, which has rules of its own for them.
  idle: (keys) => keys.map((key) => ({ ...key, shape: anything })),
};

/** A single value, as a range of one. */
function alone(shape: Schema<number>): Schema<Range> {
  return mapSchema(
    shape,
    (value) => [value, value] as const,
    ([value]) => value,
  );
}
