import { readFileSync, readdirSync } from 'node:fs';
import { dirname, resolve } from 'node:path';
import { joinPath } from '../../reports/paths.ts';
import type { AnyForm, CatalogueEntry } from '../../sim/index.ts';
import { CommandError, reasonOf } from '../host/command-error.ts';
import type { Mutant } from '../backend/mutant-catalogue.ts';
import { MAX_YAML_BYTES, readInputFile } from '../files/input-file.ts';
import { scenarioIn, readInputText } from '../files/scenario-loader.ts';
import type { LoadedSystem } from '../backend/loaded-system.ts';
import { isSystemPath } from '../files/system-path.ts';
import { moduleNamedIn } from './system-scenario.ts';

/** The scenarios of the folder that the system names, each by the path that `--scenario` takes. */
export function scenariosOf(
  loaded: LoadedSystem,
  form: AnyForm,
  directory: string,
): readonly CatalogueEntry[] {
  const { path, system } = loaded;
  if (system.scenarios === undefined) return [];
  const folder = joinPath(dirname(path), system.scenarios);
  return filesOf(loaded, folder, directory)
    .filter((name) => /\.ya?ml$/.test(name))
    .map((name) => {
      const id = joinPath(folder, name);
      const { summary } = scenarioIn(id, readInputText('scenario', id, resolve(directory, id)), form);
      return { id, summary, requirements: [] };
    });
}

/** A mutant as its JSON file states it. */
type StatedBug = Omit<Mutant, 'scenario'> & { readonly scenario?: unknown };

/**
 * The mutants of the folder that the system names, by the paths of their files.
 *
 * @throws {CommandError} of kind `system` if a file cannot be read, or is no mutant
 */
export function bugsOf(loaded: LoadedSystem, directory: string): ReadonlyMap<string, StatedBug> {
  const { path, system } = loaded;
  if (system.knownBugs === undefined) return new Map();
  const folder = joinPath(dirname(path), system.knownBugs.folder);
  const names = filesOf(loaded, folder, directory).filter((name) => name.endsWith('.json'));
  return new Map(
    names.map((name) => {
      const file = joinPath(folder, name);
      try {
        return [file, parseBug(readInputFile(resolve(directory, file), MAX_YAML_BYTES).toString())];
      } catch (error) {
        throw new CommandError('system', `cannot read the mutant: ${reasonOf(error)}`, {
          position: { file },
        });
      }
    }),
  );
}

/** Parses the file of a mutant, and throws an error that says what it lacks. */
function parseBug(text: string): StatedBug {
  const bug: unknown = JSON.parse(text);
  const hasString = (value: unknown, key: string): boolean =>
    typeof value === 'object' && value !== null && typeof Reflect.get(value, key) === 'string';
  if (!hasString(bug, 'id')) throw new Error('it must be an object with the string id');
  const stated = bug as { readonly patches?: unknown; readonly family?: unknown };
  const [patches, family] = [stated.patches ?? [], stated.family ?? []];
  const isPatch = (patch: unknown): boolean =>
    ['file', 'find', 'replace'].every((key) => hasString(patch, key));
  if (!Array.isArray(patches) || !patches.every(isPatch))
    throw new Error('patches must be a list of objects with the strings file, find and replace');
  if (!Array.isArray(family)) throw new Error("family must be a list of properties' ids");
  return bug as StatedBug;
}

/**
 * Returns a system's mutants, each with the scenario that should find it. A bug that names no scenario
 * uses generated runs.
 *
 * @throws {CommandError} of kind `system` if a bug names a scenario that cannot run the system
 */
export function mutantsOf(loaded: LoadedSystem, directory: string): readonly Mutant[] {
  const { path } = loaded;
  return [...bugsOf(loaded, directory)].map(([file, { scenario: named, ...bug }]) => {
    if (named === undefined) return { ...bug, scenario: path };
    const refusal = (why: string): CommandError =>
      new CommandError('system', `scenario: ${why}`, {
        position: { file },
        notes: [`It takes the path of a scenario file, from the folder of ${path}.`],
      });
    if (typeof named !== 'string') throw refusal(`${JSON.stringify(named)} is not a path`);
    const scenario = joinPath(dirname(path), named);
    let text: string;
    try {
      text = readFileSync(resolve(directory, scenario), 'utf8');
    } catch (error) {
      throw refusal(`${scenario} cannot be read: ${reasonOf(error)}`);
    }
    // Such a scenario would run the built-in cluster, which does not have this bug.
    if (!isSystemPath(scenario) && moduleNamedIn(text) === null)
      throw refusal(`${scenario} names no module as its system`);
    return { ...bug, scenario };
  });
}

/** The names of the files of a folder that the system names. */
function filesOf({ path }: LoadedSystem, folder: string, directory: string): readonly string[] {
  try {
    return readdirSync(resolve(directory, folder)).sort();
  } catch (error) {
    const message = `it names the folder ${folder}, which cannot be read: ${reasonOf(error)}`;
    throw new CommandError('system', message, { position: { file: path } });
  }
}
