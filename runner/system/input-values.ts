import { existsSync, readdirSync, readFileSync, statSync } from 'node:fs';
import { isAbsolute, resolve } from 'node:path';
import { withSlashes } from '../../reports/paths.ts';
import { digestOf } from '../../platform/external-inputs.ts';

/** The start of the name of each kind of external input. The variable's name or the path follows it. */
export const INPUT_KINDS = {
  variable: 'the variable ',
  file: 'the file ',
  folder: 'the folder ',
  tree: 'the tree of the folder ',
  presence: 'the presence of ',
} as const;

/** The value of a file or folder that cannot be read. */
export const UNREADABLE = 'none';

/** The readers of the kinds that have a path. They return null for a pipe or a device, which can be read only once. */
const READERS: readonly (readonly [kind: string, read: (path: string) => unknown])[] = [
  [INPUT_KINDS.file, (path) => (statSync(path).isFile() ? readFileSync(path) : null)],
  [INPUT_KINDS.folder, (path) => readdirSync(path).sort()],
  [
    INPUT_KINDS.tree,
    (path) => readdirSync(path, { recursive: true, encoding: 'utf8' }).map(withSlashes).sort(),
  ],
  [INPUT_KINDS.presence, existsSync],
];

/**
 * Reads an external input by its name, and returns the digest of its current value. Returns null for a path outside
 * `directory`, such as a temporary file, because it may name something else on another machine.
 */
export function currentDigest(name: string, directory: string): string | null {
  if (name.startsWith(INPUT_KINDS.variable))
    return digestOf(variableOf(name.slice(INPUT_KINDS.variable.length)));
  const [kind, read] = READERS.find(([start]) => name.startsWith(start)) ?? [];
  if (kind === undefined || read === undefined) return null;
  const path = name.slice(kind.length);
  if (isAbsolute(path) || path.split('/')[0] === '..') return null;
  try {
    const value = read(resolve(directory, path));
    return value === null ? null : digestOf(value);
  } catch {
    return digestOf(UNREADABLE);
  }
}

/** Reads a variable alike in every thread. On Windows, the names of `process.env` ignore case only in the main thread. */
export function variableOf(name: string, env = process.env, platform = process.platform): string | undefined {
  if (platform !== 'win32') return env[name];
  return Object.entries(env).find(([each]) => each.toUpperCase() === name.toUpperCase())?.[1];
}
