import { basename } from 'node:path';
import { migrationError } from './migration-folder.ts';
import type { MigrationTool } from './migration-folder.ts';

/** Matches the file names of Flyway's versioned, undo and baseline migrations. */
const VERSIONED = /^([VUB])(\d+(?:[._]\d+)*)(?:__.*)?\.sql$/;
const REPEATABLE = /^R__.*\.sql$/;
/** Matches Flyway callbacks that do not run in a successful `migrate`. */
const UNUSED_CALLBACK = /^(before|after)(Each)?(Undo|Clean|Info|Validate|Baseline|Repair|MigrateError)/;

interface VersionedMigration {
  readonly name: string;
  readonly kind: string;
  readonly version: readonly bigint[];
}

/**
 * Orders a Flyway folder as for an empty database: the newest baseline, later versions from all subfolders,
 * and then repeatable migrations.
 */
export const flyway: MigrationTool = (folder) => {
  if (!folder.sql.some((name) => /^[VB]\d[\d._]*__/.test(basename(name)))) return null;
  const filesMatching = (pattern: RegExp): readonly string[] =>
    folder.sql.filter((name) => pattern.test(basename(name)));
  const before = filesMatching(/^beforeMigrate(__.*)?\.sql$/);
  const after = [
    ...filesMatching(/^afterMigrateApplied(__.*)?\.sql$/),
    ...filesMatching(/^afterMigrate(__.*)?\.sql$/),
  ];
  const known = new Set([
    ...filesMatching(VERSIONED),
    ...filesMatching(REPEATABLE),
    ...filesMatching(UNUSED_CALLBACK),
    ...before,
    ...after,
  ]);
  const other = folder.sql.find((name) => !known.has(name));
  if (other !== undefined)
    throw migrationError(
      folder,
      other,
      "this file is among Flyway's migrations, but is not named as one (V1__name.sql)",
    );
  const all = filesMatching(VERSIONED).map(parseVersioned).sort(byVersion);
  const baseline = all.findLast(({ kind }) => kind === 'B');
  const later = all.filter(
    (each) => each.kind === 'V' && (baseline === undefined || byVersion(each, baseline) > 0),
  );
  for (const [at, each] of later.entries()) {
    const previous = later[at - 1];
    if (previous !== undefined && byVersion(previous, each) === 0)
      throw migrationError(
        folder,
        each.name,
        `${previous.name} has the same version, so their order is unknown`,
      );
  }
  const description = (name: string): string => basename(name, '.sql').replaceAll('_', ' ');
  const repeatable = filesMatching(REPEATABLE).toSorted((a, b) => (description(a) < description(b) ? -1 : 1));
  const versioned = [...(baseline === undefined ? [] : [baseline]), ...later].map(({ name }) => name);
  return { names: [...before, ...versioned, ...repeatable, ...after], isTransactional: true };
};

function parseVersioned(name: string): VersionedMigration {
  const [, kind = '', version = ''] = VERSIONED.exec(basename(name)) ?? [];
  return { name, kind, version: version.split(/[._]/).map(BigInt) };
}

/** Compares two migrations by version. Trailing zeros do not count: 1.0 equals 1. */
function byVersion({ version: a }: VersionedMigration, { version: b }: VersionedMigration): number {
  for (let at = 0; at < Math.max(a.length, b.length); at += 1) {
    const difference = (a[at] ?? 0n) - (b[at] ?? 0n);
    if (difference !== 0n) return difference < 0n ? -1 : 1;
  }
  return 0;
}
