import { existsSync, readFileSync, readdirSync } from 'node:fs';
import { join } from 'node:path';

/** A known bug: a small change of a system's sources, which it may be loaded with. */
export interface Mutant {
  readonly id: string;
  /** What the wrong code does, as a sentence. */
  readonly summary: string;
  /** The scenario that is meant to find it, by name or by path; or the path of the system, whose seeds generate everything. */
  readonly scenario: string;
  /** Ids of the properties that it breaks; absent: `property` alone, or whatever there is. */
  readonly family?: readonly string[];
  /** The property that is meant to find it, where one was named. */
  readonly property?: string;
  /** Each text stands exactly once in its file, which is named from the folder of the system. */
  readonly patches?: readonly { readonly file: string; readonly find: string; readonly replace: string }[];
}

/**
 * All known bugs of a folder, by id; none where there is no such folder, as in an installed package. `families`: the ids of the
 * properties that stand behind a word for what a bug breaks.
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
        : { ...mutant, family: family.flatMap((word) => families[word] ?? [word]) };
    });
}
