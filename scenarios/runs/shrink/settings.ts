import type { Range } from '../../../sim/format/yaml/quantity.ts';
import { exactRange } from '../../input/configuration/defaults.ts';

/** Returns the range of a single value, or undefined if the value is undefined. */
export function optionalRange(value: number | undefined): Range | undefined {
  return value === undefined ? undefined : exactRange(value);
}

/** Returns the range of a single value, or undefined if it equals the default. */
export function rangeUnlessDefault(value: number, otherwise: number): Range | undefined {
  return value === otherwise ? undefined : exactRange(value);
}

/** Returns a record without the keys whose value is undefined. */
export function omitUndefined<T extends object>(fields: { readonly [K in keyof T]: T[K] | undefined }): T {
  const left: Record<string, unknown> = {};
  const from: { readonly [key: string]: unknown } = fields;
  for (const key of Object.keys(fields).sort()) {
    if (from[key] !== undefined) left[key] = from[key];
  }
  // The cast is safe: each remaining key has a value of its type, and the removed ones are optional.
  return left as T;
}
