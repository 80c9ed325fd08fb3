import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join, relative } from 'node:path';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { postgres } from '../postgres/postgres.ts';
import { schemaFiles, usersExpected } from './schema-files.ts';

let folder: string;
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'lockstep-schema-'));
});
afterEach(() => {
  rmSync(folder, { recursive: true });
});

function write(files: Readonly<Record<string, string>>): void {
  for (const [name, text] of Object.entries(files)) {
    const path = join(folder, name);
    mkdirSync(dirname(path), { recursive: true });
    writeFileSync(path, text);
  }
}

const found = (...paths: readonly string[]): readonly string[] =>
  schemaFiles(paths.map((path) => join(folder, path))).map(({ file }) => relative(folder, file));

it('takes the SQL of a folder in the order of its names, with numbers by their value', () => {
  write({ 'm/10_c.sql': '', 'm/2_b.sql': '', 'm/1_a.sql': '', 'm/meta/_journal.json': '', 'seed.sql': '' });
  expect(found('m', 'seed.sql')).toEqual(['m/1_a.sql', 'm/2_b.sql', 'm/10_c.sql', 'seed.sql']);
});

it('finds it where each migration has a folder of its own', () => {
  write({ '20260102_b/migration.sql': '', '20260101_a/migration.sql': '', 'migration_lock.toml': '' });
  expect(found('.')).toEqual(['20260101_a/migration.sql', '20260102_b/migration.sql']);
});

it('leaves out files that take back what others do', () => {
  const pairs = [
    '1.up.sql',
    '1.down.sql',
    '2-x-up.sql',
    '2-x-down.sql',
    '3.do.sql',
    '3.undo.sql',
    '4/up.sql',
  ];
  write(
    Object.fromEntries([...pairs, '4/down.sql', '5.sql', '5.down.sql', '6_down.sql'].map((n) => [n, ''])),
  );
  expect(found('.')).toEqual(['1.up.sql', '2-x-up.sql', '3.do.sql', '4/up.sql', '5.sql', '6_down.sql']);
});

it.each([
  ['-- migrate:up', '-- migrate:down'],
  ['-- +goose Up', '-- +goose Down'],
  ['-- Up Migration', '-- Down Migration'],
])('leaves out the part after %s … %s', (up, down) => {
  write({ '1.sql': `${up}\ncreate table a ();\n${down}\ndrop table a;\n` });
  expect(schemaFiles([folder])[0]?.up).toBe(`${up}\ncreate table a ();\n\n\n`);
});

it('says so if a folder has no SQL', () => {
  write({ '1_items.ts': '' });
  expect(() => found('.')).toThrow(/this folder has no \.sql file\. .*postgres\(\{ migrate:/);
});

it('names the users that a dump gives its tables to, but does not make', () => {
  write({
    '1.sql': 'alter table a owner to Shop; grant select on a to "Reader"; grant usage on schema b to public;',
    '2.sql': "create role writer; grant all on a to writer; select 'owner to';",
  });
  expect(usersExpected(schemaFiles([folder]))).toEqual(['shop', 'Reader']);
});

it('makes the database from all of it, and names the line that the server rejects', async () => {
  write({
    '1.sql':
      "set search_path = '';\n-- migrate:up\ncreate table public.a ();\n-- migrate:down\ndrop table public.a;",
    '2.sql': 'alter table a owner to shop;\nalter table a add x int;\nalter table c add x int;',
  });
  await expect(postgres({ schema: folder }).load()).rejects.toMatchObject({
    message: 'relation "c" does not exist',
    position: { file: join(folder, '2.sql'), line: 3 },
  });
});
