import { readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { beforeAll, expect, it } from 'vitest';
import { commitAll } from '../../extensions/check/in-place/testing/repository.ts';
import { ShopServers } from '../../extensions/check/in-place/testing/shop-servers.ts';
import { temporaryProject, writeTree } from '../../platform/testing/temporary-project.ts';
import { KIND_COUNT, generatedChange } from './generated-changes.ts';
import type { Files } from './generated-changes.ts';

/** By default, one change of each kind is tried. */
const COUNT = Number(process.env['SINCE_CHANGES'] ?? KIND_COUNT);
const changes = await Promise.all(Array.from({ length: COUNT }, (_, number) => generatedChange(number)));

const servers = new ShopServers();

beforeAll(() => {
  servers.sql('create database app', 'postgres');
  servers.sql(readFileSync(join(import.meta.dirname, 'schema.sql'), 'utf8'), 'app');
});

function projectWith(files: Files): string {
  const modules = join(import.meta.dirname, '../../node_modules');
  return temporaryProject({ ...files, node_modules: `-> ${modules}`, '.gitignore': 'node_modules\nreports' });
}

/** No request of these tests sends a mail or charges a card. */
async function findingsIn(directory: string, ...options: string[]): Promise<readonly string[]> {
  const line = `DATABASE_URL=${servers.url('app')} SMTP_URL=smtp://127.0.0.1 node test.mjs`;
  const { findings } = await servers.check(directory, line, ...options);
  return findings.map(({ id, alias }) => alias ?? id);
}

it.each(changes.map((change) => [change.title, change] as const))(
  'reports with --since what the full check does, after a branch %s',
  async (_title, { before, after }) => {
    const directory = projectWith(before);
    commitAll(directory);
    for (const name of Object.keys(before)) rmSync(join(directory, name));
    writeTree(directory, after);

    const full = await findingsIn(directory);
    expect(full).not.toEqual([]);
    expect(await findingsIn(directory, '--since', 'main')).toEqual(expect.arrayContaining([...full]));
  },
);
