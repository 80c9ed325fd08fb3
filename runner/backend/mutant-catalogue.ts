import { existsSync, readFileSync, readdirSync } from 'node:fs';
import { join } from 'node:path';

/** A known bug: a small patch that can be applied to a system's sources, to check that its properties find it. */
export interface Mutant {
  readonly id: string;
  /** A one-sentence description of the bug. */
  readonly summary: string;
  /**
   * The name or path of the scenario that should find the bug, or the path of a system whose seeds generate
   * everything.
   */
  readonly scenario: string;
  /**
   * The ids of the properties that the bug may violate. If absent, only `property` counts, or any property if
   * that is absent too.
   */
  readonly family?: readonly string[];
  /** The id of the property that should find the bug, if one is named. */
  readonly property?: string;
  /**
   * The text replacements that introduce the bug. Each `find` must occur exactly once in its file, whose path
   * is relative to the system's folder.
   */
  readonly patches?: readonly { readonly file: string; readonly find: string; readonly replace: string }[];
}

/**
 * Reads all known bugs in a folder, sorted by id. Returns none if the folder is missing, as in an installed
 * package. `families` maps each family name to its property ids.
 */
export function readMutants(
  folder: string,
  families: Readonly<Record<string, readonly string[]>> = {},
): readonly Mutant[] {
  if (!existsSync(folder)) return [];
  return readdirSync(folder)
    .filter((name) => name.endsWith('.json'))
    .sort()
    .map((name) => {
      const mutant = JSON.parse(readFileSync(join(folder, name), 'utf8')) as Mutant;
      const { family } = mutant;
      return family === undefined
        ? mutant
        : { ...mutant, family: family.flatMap((familyName) => families[familyName] ?? [familyName]) };
    });
}

/** Returns the properties that should find a bug, or null for all. */
export function propertiesOf({ family, property }: Mutant): readonly string[] | null {
  const ids = [...(family ?? [])];
  if (property !== undefined) ids.push(property);
  return ids.length === 0 ? null : [...new Set(ids)].sort();
}
