import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { relativePath } from '../../../../../reports/paths.ts';
import { schemaFiles } from './schema-files.ts';

let folder: string;
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'lockstep-schema-'));
});
afterEach(() => {
  rmSync(folder, { recursive: true });
});

/** `names` lists the empty files to create, separated by spaces. */
function write(names: string, files: Readonly<Record<string, string | Buffer>> = {}): void {
  const empty = names.split(' ').flatMap((name) => (name === '' ? [] : [[name, ''] as const]));
  for (const [name, content] of [...empty, ...Object.entries(files)]) {
    mkdirSync(dirname(join(folder, name)), { recursive: true });
    writeFileSync(join(folder, name), content);
  }
}

const order = (...paths: readonly string[]): string =>
  schemaFiles(paths.map((path) => join(folder, path)))
    .map(({ file }) => relativePath(folder, file))
    .join(' ');

const journal = (...tags: string[]) => ({
  'meta/_journal.json': JSON.stringify({ entries: tags.map((tag) => ({ tag })) }),
});
const PLAN = {
  'sqitch.plan':
    '%project=shop\n\nusers 2026-01-01T00:00:00Z # a note\nitems [users] 2026\n@v1 2026\nusers [users@v1] 2026\n',
};

it.each<[tool: string, files: string, expected: string, contents?: Record<string, string>]>([
  ['no tool', '10_c.sql 2_b.sql 1_a.sql README.md index.ts ._1_a.sql', '1_a.sql 2_b.sql 10_c.sql'],
  [
    'tools with rollback files',
    '1.up.sql 1.down.sql 2-x-up.sql 2-x-down.sql 2-x.js 3.do.sql 3.undo.sql 4/up.sql 4/down.sql 5_a.sql 5_b.DOWN.sql 6_down.sql',
    '1.up.sql 2-x-up.sql 3.do.sql 4/up.sql 5_a.sql 6_down.sql',
  ],
  [
    'tools with rollback folders and other suffixes',
    '1.sql down/1.sql 2.sql 2.rollback.sql 3_a_up.sql 3_a_down.sql 4_shutdown.sql up/5.sql Rollback/5.sql',
    '1.sql 2.sql 3_a_up.sql 4_shutdown.sql up/5.sql',
  ],
  [
    'Flyway',
    'afterMigrate.sql R__b.sql R__a.sql U2__b.sql V10__d.sql old/V2__b.sql V2_1__c.sql V1__a.sql V2.10__c.sql afterClean.sql',
    'V1__a.sql old/V2__b.sql V2_1__c.sql V2.10__c.sql V10__d.sql R__a.sql R__b.sql afterMigrate.sql',
  ],
  [
    'Flyway with callbacks',
    'V10.1__a.sql V10.sql V10.0.1.sql afterMigrate__xy.sql afterMigrateApplied.sql afterMigrateApplied__xy.sql beforeMigrate.sql x/beforeMigrate__xy.sql beforeEachUndo.sql',
    'beforeMigrate.sql x/beforeMigrate__xy.sql V10.sql V10.0.1.sql V10.1__a.sql afterMigrateApplied__xy.sql afterMigrateApplied.sql afterMigrate__xy.sql',
  ],
  [
    'Flyway with repeatable migrations',
    'V1__a.sql R__10.sql R__9.sql a/R__aB.sql b/R__a_c.sql',
    'V1__a.sql R__10.sql R__9.sql b/R__a_c.sql a/R__aB.sql',
  ],
  [
    'no tool, with names like those of tools',
    'aV1__a.sql b.sql b.sql.bak c.sql/d.sql changelog.xml.md config.toml',
    'aV1__a.sql b.sql c.sql/d.sql',
  ],
  [
    'no tool, with code that is no migration',
    '1.sql 1.d.ts 2.test.js 3.json util2.js migrations/2.sql z.sql',
    '1.sql migrations/2.sql z.sql',
  ],
  [
    'rollback files beside their counterparts',
    '1_do.sql 1_UNDO.sql 2.sql 2_rollback.sql 3/migration.sql 3/down.sql 4/rollbacks/a.sql countdown/5.sql',
    '1_do.sql 2.sql 3/migration.sql countdown/5.sql',
  ],
  ['golang-migrate', '1_ab.up.sql 11_ab.up.sql x/1_ab.up.sql', '1_ab.up.sql 11_ab.up.sql x/1_ab.up.sql'],
  [
    'Prisma with similar names',
    'migration_lock.toml 1_a-b/migration.sql 1_a/migration.sql',
    '1_a/migration.sql 1_a-b/migration.sql',
  ],
  ['Drizzle with a rollback', '0_a.sql 0_a.down.sql', '0_a.sql', journal('0_a')],
  ['Supabase without a seed', 'config.toml migrations/1.sql tests/a.sql', 'migrations/1.sql'],
  [
    'Sqitch with several tags',
    'deploy/a.sql deploy/a@v2.sql deploy/a@v3.sql',
    'deploy/a@v2.sql deploy/a@v3.sql deploy/a.sql',
    { 'sqitch.plan': '  +  a\n@v1\n@v2\n# b\n+a\n@v3\na' },
  ],
  ['Flyway with a baseline', 'V1__a.sql V2__b.sql B2.0__all.sql V3__c.sql', 'B2.0__all.sql V3__c.sql'],
  [
    'Prisma',
    'migration_lock.toml 2_b/migration.sql 10_a/migration.sql 10_a/down.sql',
    '10_a/migration.sql 2_b/migration.sql',
  ],
  ['Drizzle', '0001_a.sql 0001_b.sql schema.ts', '0001_b.sql 0001_a.sql', journal('0001_b', '0001_a')],
  [
    'Sqitch',
    'deploy/items.sql deploy/users.sql deploy/users@v1.sql revert/items.sql verify/items.sql',
    'deploy/users@v1.sql deploy/items.sql deploy/users.sql',
    PLAN,
  ],
  [
    'Supabase',
    'config.toml seed.sql roles.sql migrations/2_b.sql migrations/1_a.sql tests/a.sql functions/2fa/index.ts',
    'roles.sql migrations/1_a.sql migrations/2_b.sql seed.sql',
  ],
])('returns the migration files of a folder in the order of its tool: %s', (_, files, expected, contents) => {
  write(files, contents);
  expect(order('.')).toBe(expected);
});

it('runs several schema paths in the given order, and finds a Sqitch plan in the parent of a deploy folder', () => {
  write('a.sql deploy/items.sql deploy/users.sql deploy/users@v1.sql', PLAN);
  expect(order('deploy', 'a.sql')).toBe('deploy/users@v1.sql deploy/items.sql deploy/users.sql a.sql');
});

it.each<[files: string, message: string, culprit: string, contents?: Record<string, string | Buffer>]>([
  ...[
    'xV2__a',
    'xR__a',
    'xafterClean',
    'xbeforeMigrate',
    'xafterMigrate',
    'xafterMigrateApplied',
    'V2.sql',
    'beforeMigrate.sql',
    'afterMigrate.sql',
    'afterMigrateApplied.sql',
  ].map((name) => [`V1__a.sql ${name}.sql`, 'is not named as one', `${name}.sql`]),
  ...['x/V1.2__ab.kt', 'Migration20ab.php', '20_ab/index.mts'].map((name) => [
    `a.sql ${name}`,
    'is code',
    name,
  ]),
  ...['a/b/migration.sql', 'a/migration.sql.sql', 'a/slow-down.sql'].map((name) => [
    `migration_lock.toml ${name}`,
    'Prisma runs only',
    name,
  ]),
  ['0012_ab.up.sql 12_cd.up.sql', 'has the same version', '12_cd.up.sql'],
  ['a.sql changelog-main.yml', 'Liquibase', 'changelog-main.yml'],
  ['deploy/items.sql deploy/users.sql', 'no such file', 'deploy/users@v1.sql', PLAN],
  ['1_items.ts', 'this folder has no .sql file', '.'],
  ['1_a.sql 2_b.cjs', 'the migration 2_b.cjs is code', '2_b.cjs'],
  ['1_a.sql 00002_b.go', 'is code', '00002_b.go'],
  ['V1__a.sql V2__B.java', 'is code', 'V2__B.java'],
  ['V1__a.sql V2_b.sql', 'is not named as one', 'V2_b.sql'],
  ['mysql/V1__a.sql postgresql/V1.0__a.sql', 'has the same version', 'postgresql/V1.0__a.sql'],
  ['1_a.up.sql 1_b.up.sql', 'has the same version', '1_b.up.sql'],
  ['a.sql db.changelog.xml', 'Liquibase', 'db.changelog.xml'],
  ['migration_lock.toml 1/migration.sql 1/more.sql', 'Prisma runs only', '1/more.sql'],
  ['0_a.sql 1_b.sql', 'does not list this file', '1_b.sql', journal('0_a')],
  ['0_a.sql', 'there is no such file', '1_b.sql', journal('0_a', '1_b')],
  ['0_a.sql meta/_journal.json', 'not a Drizzle journal', 'meta/_journal.json'],
  ['', 'an archive of pg_dump', 'a.sql', { 'a.sql': 'PGDMP\0' }],
  ['', 'binary, UTF-32', 'a.sql', { 'a.sql': Buffer.from('s\0\0\0;\0\0\0') }],
])(
  'refuses a migration folder with the files "%s", with the message "%s"',
  (files, message, culprit, contents) => {
    write(files, contents);
    expect(() => order('.')).toThrow(message);
    expect(() => order('.')).toThrow(expect.objectContaining({ position: { file: join(folder, culprit) } }));
  },
);

it.each([
  ['-- migrate:up', '-- migrate:down'],
  ['  --migrate:  up', '  --migrate:  down'],
  ['---- up  migration', '---- down  migration'],
  ['-- +goose Up', '-- +goose Down'],
  ['-- Up Migration', '-- Down Migration'],
])(
  'omits the rollback section of a file that begins with "%s", in any encoding and with any line endings',
  (up, down) => {
    const text = `${up}\ncreate table é ();\n${down}\ndrop table é;\n`;
    const variants = [
      ...[text, `\ufeff${text}`, text.replaceAll('\n', '\r'), text.replaceAll('\n', '\r\n')],
      Buffer.from(`\ufeff${text}`, 'utf16le'),
    ];
    write('', Object.fromEntries(variants.map((variant, at) => [`${at}.sql`, variant])));
    expect(schemaFiles([folder]).map((file) => file.up)).toEqual(
      variants.map(() => `${up}\ncreate table é ();\n\n\n`),
    );
  },
);

it("honors a file's statement-breakpoint and NO TRANSACTION directives", () => {
  write('', {
    '1.sql': 'select 1--> statement-breakpoint\nselect 2',
    '2.sql': '-- +goose NO TRANSACTION\n',
  });
  expect(schemaFiles([folder])).toMatchObject([
    { up: 'select 1;\nselect 2', isTransactional: true },
    { isTransactional: false },
  ]);
});

it.each<[files: string, path: string, expected: boolean, contents?: Record<string, string>]>([
  ['1.sql', '1.sql', false],
  ['1.sql a1.sql', '.', false],
  ['V1__a.sql', '.', true],
  ['migration_lock.toml a/migration.sql', '.', true],
  ['config.toml migrations/a.sql', '.', true],
  ['a.sql', '.', true, journal('a')],
  ['deploy/1.sql', '.', false, { 'sqitch.plan': '1' }],
  ['deploy/1.sql', 'deploy', true],
  ['other/1.sql', 'other', true, PLAN],
  ['', '.', false, { '1.sql': '  -- migrate:up transaction:false' }],
  ['', '.', false, { '1.sql': '-- migrate:up transaction:  false' }],
  ['', '.', false, { '1.sql': '-- +migrate Up notransaction' }],
  ['', '.', true, { '1.sql': 'select 1; -- no transaction' }],
])(
  'decides whether the files "%s" at %s run in a transaction (case %#)',
  (files, path, expected, contents) => {
    write(files, contents);
    expect(schemaFiles([join(folder, path)])[0].isTransactional).toBe(expected);
  },
);

it('refuses a file that is not UTF-8, and one that is missing', () => {
  write('', { '1.sql': Buffer.from("SET client_encoding = 'LATIN1';\nselect 'é';", 'latin1') });
  expect(() => schemaFiles([folder])).toThrow('line 2 is not UTF-8');
  expect(() => order('none')).toThrow('there is no such file');
});
