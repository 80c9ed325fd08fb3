import { isRecord } from '../../../sim/primitives/values/is-record.ts';

/** The keys that lead to a value in nested records. */
export type SettingPath = readonly string[];

/** Returns the value at a path, or undefined if there is none. */
export function settingAt(root: unknown, path: SettingPath): unknown {
  let found = root;
  for (const key of path) found = isRecord(found) ? found[key] : undefined;
  return found;
}

/** Returns a copy with a new value at a path. Undefined removes the key, and any section that becomes empty. */
export function withSetting<Root extends object>(root: Root, path: SettingPath, value: unknown): Root {
  return setAtPath(root, path, value) as Root;
}

/** Sets a value at a path in place, and creates the missing sections. Undefined changes nothing. */
export function putSetting(root: object, path: SettingPath, value: unknown): void {
  if (value === undefined) return;
  let section = root as Record<string, unknown>;
  for (const [depth, key] of path.entries()) {
    if (depth === path.length - 1) section[key] = value;
    else section = (section[key] ??= {}) as Record<string, unknown>;
  }
}

/** Returns the sorted keys of the section at a path. */
export function keysAt(root: unknown, path: SettingPath): readonly string[] {
  const found = settingAt(root, path);
  return isRecord(found) ? Object.keys(found).sort() : [];
}

function setAtPath(record: unknown, [key, ...rest]: SettingPath, value: unknown): unknown {
  if (key === undefined) return value;
  const before = isRecord(record) ? record : {};
  const after = setAtPath(before[key], rest, value);
  const gone =
    after === undefined || (value === undefined && isRecord(after) && Object.keys(after).length === 0);
  if (!gone) return { ...before, [key]: after };
  const { [key]: _gone, ...others } = before;
  return others;
}
