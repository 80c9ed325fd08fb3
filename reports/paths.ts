import { dirname, isAbsolute, join, relative, sep } from 'node:path';

/*
 * A relative path that is printed or stored has forward slashes on every host. Windows accepts them, and so a
 * trace, a scenario or a report means the same on another machine.
 */

/** Gives a relative path forward slashes. An absolute path only has a meaning on this host, and stays as it is. */
export function withSlashes(path: string): string {
  return isAbsolute(path) ? path : path.replaceAll(sep, '/');
}

/** Like `path.join`, with forward slashes. */
export function joinPath(...parts: readonly string[]): string {
  return withSlashes(join(...parts));
}

/** Like `path.relative`, with forward slashes. */
export function relativePath(from: string, to: string): string {
  return withSlashes(relative(from, to));
}

/** Returns a folder and all its ancestors, nearest first. `paths` is `posix` for a simulated path. */
export function ancestorsOf(folder: string, paths = { dirname }): string[] {
  const parent = paths.dirname(folder);
  return parent === folder ? [folder] : [folder, ...ancestorsOf(parent, paths)];
}
