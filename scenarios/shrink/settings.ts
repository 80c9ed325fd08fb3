import type { Range } from '../../sim/format/yaml/quantity.ts';
import type { Scenario } from '../file/scenario.ts';
import { exactRange } from '../configuration/defaults.ts';

/** The path of a setting in a scenario, as keys from the root. */
export type SettingPath = readonly string[];

/** Returns the value at a path, or undefined if there is none. */
export function settingAt(scenario: Scenario, path: SettingPath): unknown {
  let found: unknown = scenario;
  for (const key of path) found = isRecord(found) ? found[key] : undefined;
  return found;
}

/**
 * Returns the scenario with a new value at a path. Undefined removes the key, and any section that becomes
 * empty.
 */
export function withSetting(scenario: Scenario, path: SettingPath, value: unknown): Scenario {
  return setAtPath(scenario, path, value) as Scenario;
}

/** Returns the sorted keys of the section at a path. */
export function keysAt(scenario: Scenario, path: SettingPath): readonly string[] {
  const found = settingAt(scenario, path);
  return isRecord(found) ? Object.keys(found).sort() : [];
}

function setAtPath(record: unknown, [key, ...rest]: SettingPath, value: unknown): unknown {
  if (key === undefined) return value;
  const before = isRecord(record) ? record : {};
  const { [key]: inside, ...others } = before;
  const after = setAtPath(inside, rest, value);
  const gone =
    after === undefined || (value === undefined && isRecord(after) && Object.keys(after).length === 0);
  return gone ? others : { ...before, [key]: after };
}

function isRecord(value: unknown): value is Readonly<Record<string, unknown>> {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}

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

/** Like {@link omitUndefined}, but returns undefined if no key remains. */
export function optionalSection<T extends object>(
  fields: Parameters<typeof omitUndefined<T>>[0],
): T | undefined {
  return nonEmpty(omitUndefined<T>(fields));
}

/** Returns the record, or undefined if it is empty. */
export function nonEmpty<T extends object>(record: T): T | undefined {
  return Object.keys(record).length === 0 ? undefined : record;
}
