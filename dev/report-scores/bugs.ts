import { execFileSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { cpSync, mkdtempDisposableSync, readFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, join, resolve } from 'node:path';
import { propertiesOf } from '../../runner/backend/mutant-catalogue.ts';
import { ALL_PROPERTIES } from '../../scenarios/system/known-properties.ts';
import { ROOT } from '../bundle/bundle.mjs';
import { mutatedSources } from '../bundle/mutate.mjs';
import { BUGS, storedFailure } from '../known-bugs/testing/stored-scenario.ts';

/** A change of `core/`, and where to search for its failure. */
export interface Bug {
  readonly name: string;
  /** The changed files with their new contents, by path from the root. */
  readonly sources: ReadonlyMap<string, string>;
  readonly scenario: string;
  /** The value of `--seeds`. */
  readonly seeds: string;
  /** The value of `--properties`. Null selects those of the scenario. */
  readonly properties: string | null;
}

/** Liveness properties say that something happens in time. All others count as safety properties. */
export type Category = 'liveness' | 'safety';

/** Returns the category of a property of the built-in cluster. */
export function categoryOf(property: string): Category {
  return ALL_PROPERTIES.find(({ id }) => id === property)?.kind === 'eventually' ? 'liveness' : 'safety';
}

/** The options that select known bugs and their runs. */
interface Selection {
  readonly seed: string;
  readonly seeds?: string;
  readonly only?: readonly string[];
}

/**
 * Returns the known bugs of a category, in an order that `seed` decides. With `seeds`, those search each bug's own scenario
 * for the properties of the category that it names. Without, each has its stored scenario.
 */
export function knownBugs(category: Category, { seed: order, seeds, only }: Selection): readonly Bug[] {
  const positionOf = ({ name }: Bug): string => createHash('sha256').update(`${order} ${name}`).digest('hex');
  return BUGS.filter(({ id }) => only?.includes(id) ?? true)
    .flatMap((mutant) => {
      const { id: name, scenario } = mutant;
      const search = seeds === undefined ? storedFailure(name) : { scenario, seeds };
      const named = 'property' in search ? [search.property] : (propertiesOf(mutant) ?? []);
      const ids = named.filter((id) => categoryOf(id) === category);
      const sources = mutatedSources(name);
      return ids.length === 0 || sources === null
        ? []
        : [{ ...search, name, sources, properties: ids.join() }];
    })
    .sort((a, b) => (positionOf(a) < positionOf(b) ? -1 : 1));
}

/**
 * Reads a bug from the output of `git diff`. The checkout stays unchanged.
 *
 * @throws {Error} if the patch does not apply, or changes a file outside `core/`
 */
export function bugOfPatch(file: string, search: Pick<Bug, 'scenario' | 'seeds' | 'properties'>): Bug {
  using temporary = mkdtempDisposableSync(join(tmpdir(), 'lockstep-patch-'));
  const folder = temporary.path;
  const apply = (...options: string[]): string =>
    execFileSync('git', ['apply', ...options, resolve(file)], { cwd: folder, encoding: 'utf8' });
  const paths = Array.from(apply('--numstat').matchAll(/^\d+\t\d+\t(.+)$/gm), ([, path = '']) => path);
  const outside = paths.find((path) => !path.startsWith('core/'));
  if (outside !== undefined) throw new Error(`${file} changes ${outside}, but only core/ can be patched`);
  for (const path of paths) cpSync(join(ROOT, path), join(folder, path));
  apply();
  const sources = new Map(paths.map((path) => [path, readFileSync(join(folder, path), 'utf8')]));
  return { name: basename(file), sources, ...search };
}
