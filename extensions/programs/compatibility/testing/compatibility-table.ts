import { readFileSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { tryLibrary } from './try-library.ts';

/** The folder of the test programs, each of which uses one library. */
export const LIBRARIES = join(import.meta.dirname, '../libraries');

const { dependencies } = JSON.parse(readFileSync(join(LIBRARIES, '../package.json'), 'utf8')) as {
  dependencies: Readonly<Record<string, string>>;
};

/**
 * Tests a library and returns its table row: its packages, whether it works, and what to do if not. `folder`
 * is where its program and packages are installed.
 */
export async function rowOf(file: string, folder: string): Promise<readonly string[]> {
  const text = readFileSync(join(LIBRARIES, file), 'utf8');
  const imported = Object.entries(dependencies).filter(
    // Some packages are imported only through a subpath.
    ([name]) => text.includes(` from '${name}'`) || text.includes(` from '${name}/`),
  );
  const packages = imported.map(([name, version]) => `${name} ${version}`).join(', ');
  const failure = await tryLibrary(join(folder, file));
  if (failure === null) return [packages, 'yes', noteOf(text)];
  const [, server] = /no node has this name: (.*)$/.exec(failure) ?? [];
  return server === undefined
    ? [packages, 'no', formatFailure(failure)]
    : [packages, 'with its server', formatFailure(server)];
}

/**
 * Extracts the table's note from a program: its comment about a mock that replaces a real server, or about
 * the transports that it uses.
 */
function noteOf(text: string): string {
  return /\/\*\* ((?:A stand-in|Over) .*)\. \*\//.exec(text)?.[1] ?? '';
}

function formatFailure(failure: string): string {
  const text = asCode(failure.replace(/^(server|client) /, ''));
  return text.charAt(0).toUpperCase() + text.slice(1);
}

/** Wraps the code fragments of a sentence in Markdown backticks. */
export function asCode(text: string): string {
  return text.replace(/nodes: \{.*\}|program\('.*?'\)|--[\w-]+/g, '`$&`');
}

/** Returns the file names of all library test programs, excluding the helpers that they share. */
export function libraryFiles(): readonly string[] {
  return readdirSync(LIBRARIES).filter(
    (file) =>
      /\.m?[jt]s$/.test(file) && readFileSync(join(LIBRARIES, file), 'utf8').includes('export { outcome }'),
  );
}
