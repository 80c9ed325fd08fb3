import { readFileSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { isMainThread } from 'node:worker_threads';
import { relativePath } from '../../../../reports/paths.ts';
import { decodeText } from '../../../../platform/source/decode-text.ts';
import type { SchemaFile } from '../shared/schema/schema-files.ts';

/** The folders of a project that may have Compose files or CI workflows. */
const FOLDERS = ['.', 'docker', 'infra', 'test', 'tests', '.devcontainer', '.github/workflows'];

const CONTAINER_FILE = /(?:compose[\w.-]*|workflows[\\/][^\\/]+|\.gitlab-ci)\.ya?ml$/;
const MYSQL_IMAGE =
  /^[ \t-]*(?:image|name): *['"]?((?:[\w.-]+\/)*(?:mysql(?:-server)?|percona[\w-]*)(?::[^\s'"]+)?)['"]? *(?:#.*)?$/gm;

/** Matches what only MySQL writes into a dump: its version in the header, or its default collation. */
const MYSQL_SCHEMA = /^-- Server version\s+(?!.*MariaDB)\d|\butf8mb4_0900_/m;

/** The projects that have had the warning. */
const warned = new Set<string>();

/** Returns the evidence that the project in the folder `root` runs on MySQL rather than MariaDB, or null if there is none. */
export function evidenceOfMysql(
  root: string,
  schema: readonly Pick<SchemaFile, 'file' | 'text'>[],
): string | null {
  for (const file of FOLDERS.flatMap((folder) => filesIn(join(root, folder)))) {
    if (!CONTAINER_FILE.test(file)) continue;
    // A `name` is an image only in GitLab's list of services, where it has a tag.
    const [, image] =
      [...textOf(file).matchAll(MYSQL_IMAGE)].find(
        ([line, name = '']) => line.includes('image:') || name.includes(':'),
      ) ?? [];
    if (image !== undefined) return `${relativePath(root, file)} names the image ${image}`;
  }
  const dump = schema.find(({ text }) => MYSQL_SCHEMA.test(text));
  return dump === undefined ? null : `${relativePath(root, dump.file)} was written for MySQL`;
}

/** Warns, once for each process, if a project that runs on MySQL is tested with MariaDB. */
export function warnOfMysql(root: string, schema: readonly SchemaFile[]): void {
  const evidence = isMainThread && !warned.has(root) ? evidenceOfMysql(root, schema) : null;
  if (evidence === null) return;
  warned.add(root);
  process.emitWarning(
    `${evidence}, but Lockstep runs MariaDB, not MySQL. They differ in JSON, collations, some syntax and details of locking, so confirm a finding on MySQL. See docs/your-code/databases.md`,
    { code: 'LOCKSTEP_MYSQL' },
  );
}

function filesIn(folder: string): readonly string[] {
  try {
    return readdirSync(folder)
      .sort()
      .map((name) => join(folder, name));
  } catch {
    return [];
  }
}

function textOf(file: string): string {
  try {
    return decodeText(readFileSync(file), file);
  } catch {
    return '';
  }
}
