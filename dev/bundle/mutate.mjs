import { existsSync, readFileSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';

const ROOT = dirname(dirname(dirname(fileURLToPath(import.meta.url))));

/** The folder of known bugs. Each is a JSON file with small patches to the sources. */
const CATALOGUE = 'scenarios/mutants';

/**
 * Returns the id that the `--mutant` option selects, or undefined. This only decides what is bundled; the
 * command validates the option later.
 *
 * @param {readonly string[]} argv
 * @returns {string | undefined}
 */
export function mutantAskedFor(argv) {
  // With `--system`, the id names a known bug of that system, which is not part of the bundle.
  if (argv.some((word) => /^--system(=|$)/.test(word))) return undefined;
  for (const [i, word] of argv.entries()) {
    if (word === '--') return undefined;
    if (word === '--mutant') return argv[i + 1];
    if (word.startsWith('--mutant=')) return word.slice('--mutant='.length);
  }
  return undefined;
}

/**
 * Returns a list with the path of a known bug's file, from the root, or an empty list if there is no such
 * bug.
 *
 * @param {string} id
 * @returns {string[]}
 */
export function descriptionOf(id) {
  const path = `${CATALOGUE}/${id}.json`;
  return /^[a-z0-9-]+$/.test(id) && existsSync(join(ROOT, path)) ? [path] : [];
}

/** The error for a known bug that cannot be applied, which is a mistake in its file or in the changed sources. */
class InvalidMutantError extends Error {
  /** @override */
  name = 'InvalidMutantError';
}

/**
 * Returns the sources that a known bug patches, by path from the root, or null if there is no such bug.
 *
 * @param {string} id
 * @returns {ReadonlyMap<string, string> | null}
 * @throws {InvalidMutantError} if a file is missing or invalid, or a search text does not occur exactly once
 */
export function mutatedSources(id) {
  const [description] = descriptionOf(id);
  if (description === undefined) return null;
  try {
    return patched(JSON.parse(readFileSync(join(ROOT, description), 'utf8')).patches);
  } catch (error) {
    throw new InvalidMutantError(
      `the mutant ${id} does not apply: ${/** @type {Error} */ (error).message}\n${renewalOf(description)}`,
    );
  }
}

/**
 * Returns the advice for a known bug whose code has changed.
 *
 * @param {string} description the path of its file
 */
export function renewalOf(description) {
  return `In ${description}, set "find" to a text that the changed file has once, and "replace" to the same bug there. Then check that seeds still find it: npm run sim -- mutants --only ${basename(description, '.json')}`;
}

/**
 * Applies patches in order, and returns the changed sources by path.
 *
 * @param {readonly { file: string, find: string, replace: string }[]} patches
 * @returns {ReadonlyMap<string, string>}
 */
export function patched(patches) {
  const sources = new Map();
  for (const { file, find, replace } of patches) {
    const text = sources.get(file) ?? readFileSync(join(ROOT, file), 'utf8');
    const places = text.split(find).length - 1;
    if (places !== 1) throw new Error(`${file} has ${places} matches, not one, of\n${find}`);
    sources.set(
      file,
      text.replace(find, () => replace),
    );
  }
  return sources;
}

/**
 * Returns an esbuild plugin that loads a known bug's patched sources instead of the files on disk.
 *
 * @param {ReadonlyMap<string, string>} sources by path from the root
 * @returns {import('esbuild').Plugin}
 */
export function mutating(sources) {
  return {
    name: 'mutating',
    setup({ onLoad }) {
      // The filter matches only the patched file, because each match costs a message from esbuild's process.
      for (const [file, contents] of sources) {
        const filter = new RegExp(`^${RegExp.escape(join(ROOT, file))}$`);
        onLoad({ filter }, () => ({ contents, loader: 'ts' }));
      }
    },
  };
}
