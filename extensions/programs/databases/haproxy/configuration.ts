import { readFileSync, statSync } from 'node:fs';
import { dirname, isAbsolute, join, posix } from 'node:path';
import { ProgramError } from '../../../../platform/programs/program-error.ts';

/**
 * Matches directives that configure the real machine and its processes. They do not affect routing, so they
 * are removed.
 */
const IGNORED =
  /^\s*(daemon|master-worker|chroot|user(?=\s+\S+\s*$)|group(?=\s+\S+\s*$)|uid|gid|pidfile|nbthread|nbproc|cpu-map|ulimit-n|log|stats\s+socket|stats\s+timeout|server-state-file|ca-base|crt-base)(\s|$)/;

const UNSUPPORTED: readonly (readonly [RegExp, string])[] = [
  [
    /^\s*(bind|server|default-server)\s.*\s(check-)?ssl(\s|$)/,
    'TLS. Programs cannot speak real TLS: use plain HTTP or TCP in this file',
  ],
  [/^\s*(program|external-check|option\s+external-check|lua-load)\b/, 'external programs and Lua'],
  [/^\s*resolvers\s/, 'DNS resolvers. Name the servers by their nodes'],
];

/**
 * Settings that HAProxy would otherwise derive from the real machine. The user's own `maxconn` takes
 * precedence.
 */
const DEFAULTS = ['global', 'nbthread 1', 'maxconn 400', 'no strict-limits'];

/**
 * Rewrites a user's configuration for the simulated HAProxy, keeping the line numbers.
 *
 * @throws {ProgramError} at a line that cannot be simulated
 */
export function simulatedConfiguration(text: string, file: string): string {
  const lines = text
    .split('\n')
    .map((line) => line.replace(/(^|\s)#.*/, (comment) => (/["']/.test(line) ? comment : '')));
  for (const [at, line] of lines.entries()) {
    const [, what] = UNSUPPORTED.find(([pattern]) => pattern.test(line)) ?? [];
    if (what !== undefined)
      throw new ProgramError(`haproxy() does not simulate ${what}`, { file, line: at + 1 });
  }
  const hasLimit = /^\s*global\s*\n((?!\s*(defaults|frontend|backend|listen)\b).*\n)*?\s*maxconn\s/m.test(
    text,
  );
  const defaults = DEFAULTS.filter((line) => !hasLimit || !line.startsWith('maxconn'));
  return [...lines.map((line) => (IGNORED.test(line) ? '' : line)), ...defaults, ''].join('\n');
}

/**
 * Reads the files that a configuration refers to by relative paths inside its folder, such as maps and error
 * pages.
 */
export function readReferencedFiles(text: string, file: string): Readonly<Record<string, Buffer>> {
  const paths = (text.match(/[\w./-]+\.\w+/g) ?? []).map((word) => posix.normalize(word));
  const own = paths.filter(
    (path) => !isAbsolute(path) && !path.startsWith('..') && isFile(join(dirname(file), path)),
  );
  return Object.fromEntries(own.map((path) => [path, readFileSync(join(dirname(file), path))]));
}

function isFile(path: string): boolean {
  try {
    return statSync(path).isFile();
  } catch {
    return false;
  }
}
