import type { Range } from '../../sim/format/yaml/quantity.ts';
import type { Scenario } from '../file/scenario.ts';
import { exactRange } from '../configuration/defaults.ts';

/** Where something stands in a scenario: keys from the top down. */
export type SettingPath = readonly string[];

/** What stands at a path; undefined if nothing does. */
export function settingAt(scenario: Scenario, path: SettingPath): unknown {
  let found: unknown = scenario;
  for (const key of path) found = isRecord(found) ? found[key] : undefined;
  return found;
}

/** The scenario with something else at a path; undefined takes it away, and with it what holds nothing any more. */
export function withSetting(scenario: Scenario, path: SettingPath, value: unknown): Scenario {
  return changed(scenario, path, value) as Scenario;
}

/** The keys of what stands at a path, sorted. */
export function keysAt(scenario: Scenario, path: SettingPath): readonly string[] {
  const found = settingAt(scenario, path);
  return isRecord(found) ? Object.keys(found).sort() : [];
}

function changed(record: unknown, [key, ...rest]: SettingPath, value: unknown): unknown {
  if (key === undefined) return value;
  const before = isRecord(record) ? record : {};
  const { [key]: inside, ...others } = before;
  const after = changed(inside, rest, value);
  const gone =
    after === undefined || (value === undefined && isRecord(after) && Object.keys(after).length === 0);
  return gone ? others : { ...before, [key]: after };
}

function isRecord(value: unknown): value is Readonly<Record<string, unknown>> {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}

/** A range of one value, or nothing where there is none. */
export function aloneIfAny(value: number | undefined): Range | undefined {
  return value === undefined ? undefined : exactRange(value);
}

/** A range of one value, or nothing where it is what holds anyway. */
export function unless(value: number, otherwise: number): Range | undefined {
  return value === otherwise ? undefined : exactRange(value);
}

/** A record without the keys that have nothing to say. */
export function stated<T extends object>(fields: { readonly [K in keyof T]: T[K] | undefined }): T {
  const left: Record<string, unknown> = {};
  const from: { readonly [key: string]: unknown } = fields;
  for (const key of Object.keys(fields).sort()) {
    if (from[key] !== undefined) left[key] = from[key];
  }
  // Every key that is left has a value of its own type, and whatever is missing may be.
  return left as T;
}

/** The same, or nothing if no key is left. */
export function section<T extends object>(fields: Parameters<typeof stated<T>>[0]): T | undefined {
  return orNothing(stated<T>(fields));
}

/** The record, or nothing if it has no key. */
export function orNothing<T extends object>(record: T): T | undefined {
  return Object.keys(record).length === 0 ? undefined : record;
}
