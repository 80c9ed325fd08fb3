import { existsSync, readFileSync, readdirSync } from 'node:fs';
import { join } from 'node:path';

/** A bug of a published package, as the package.json of its folder describes it. */
export interface FoundBug {
  readonly folder: string;
  readonly package: string;
  readonly version: string;
  readonly summary: string;
  /** The id of the property that it violates, and seeds among which one shows it. */
  readonly property: string;
  readonly seeds: string;
  /** In a month; null: not known. */
  readonly downloads: number | null;
  /** An earlier public report; null: a search has found none. */
  readonly report: string | null;
}

interface Manifest {
  readonly dependencies: Readonly<Record<string, string>>;
  readonly bug: Omit<FoundBug, 'folder' | 'version'>;
}

/** The folder that has one for each bug. */
export const FOUND = join(import.meta.dirname, '..');

/** All of them, in the order of their folders. */
export function foundBugs(): readonly FoundBug[] {
  return readdirSync(FOUND)
    .filter((folder) => existsSync(join(FOUND, folder, 'package.json')))
    .sort()
    .map((folder) => {
      const { dependencies, bug } = JSON.parse(
        readFileSync(join(FOUND, folder, 'package.json'), 'utf8'),
      ) as Manifest;
      return { ...bug, folder, version: dependencies[bug.package] ?? '' };
    });
}
