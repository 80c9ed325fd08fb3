import { expect, it } from 'vitest';
import { temporaryProject } from '../../../platform/testing/temporary-project.ts';
import { guessTables } from './guess-scripts.ts';

function tablesOf(scripts: Record<string, string>, files: Record<string, string> = {}, inCi: string[] = []) {
  return guessTables(temporaryProject(files), new Map(Object.entries(scripts)), [], inCi);
}

it('recognises the scripts that migrate and seed', () => {
  const migrations = ['migrate', 'db:migrate', 'migration:run', 'knex-migrations_latest'];
  expect(
    [...migrations, 'premigrate', 'migrate:down'].filter(
      (name) => tablesOf({ [name]: 'tool' }).migrate !== null,
    ),
  ).toEqual(migrations);
  const seeds = ['seed', 'db:seed:all', 'seed:run:relational'];
  expect(
    [...seeds, 'preseed', 'seed:run:document', 'seed:undo'].filter(
      (name) => tablesOf({ migrate: 'tool', [name]: 'tool' }).missing.length > 0,
    ),
  ).toEqual(seeds);
});

it.each([
  [['yarn tables'], 'npm run tables'],
  [['DB=test pnpm run tables --env ci'], 'DB=test npm run tables -- --env ci'],
  [['DB=test pnpm exec knex migrate', 'node seed.js'], 'DB=test npx knex migrate && node seed.js'],
  [['node migrate.js --seed'], 'node migrate.js --seed'],
  [
    ['node initdb.js', 'tsx setup-db.ts', 'node dbsync.js'],
    'node initdb.js && tsx setup-db.ts && node dbsync.js',
  ],
  [['node seed.js'], null],
  [
    [
      'psql -f migrate.sql',
      'echo node migrate',
      'echo yarn tables',
      'node build.js',
      'npx prisma migrate',
      'node migrate.js down',
      'node migrate.js ${{ matrix.db }}',
    ],
    null,
  ],
])('takes from the CI commands %j the migration %s', (inCi, migrate) => {
  expect(tablesOf({ tables: 'tool db:push' }, {}, inCi).migrate).toBe(migrate);
});

it('prefers a usable migration to a folder of SQL files, and that to a single file', () => {
  const files = { 'drizzle/meta.json': '', 'migrations/1/up.sql': '', 'schema.sql': '' };
  expect(tablesOf({ migrate: 'tool' }, files)).toEqual({
    schema: [],
    migrate: 'npm run migrate',
    missing: [],
  });
  expect(tablesOf({ migrate: 'dbmate up' }, files)).toEqual({
    schema: ['migrations'],
    migrate: null,
    missing: [],
  });
  expect(tablesOf({}, { 'db/init.sql': '' }).schema).toEqual(['db/init.sql']);
  expect(tablesOf({}, { 'shop-schema.sql': '', 'shop-seed.sql': '' }).schema).toEqual(['shop-schema.sql']);
  expect(tablesOf({}, { 'mysql-schema.sql': '', 'pg-schema.sql': '' }).schema).toEqual([]);
  expect(tablesOf({}).missing).toEqual([expect.stringContaining('No migrations')]);
});

it.each([
  ['ci.sh', true],
  ['.github/workflows/ci.yml', true],
  ['README.md', false],
])('runs a seed that %s mentions: %s', (file, isRun) => {
  expect(
    tablesOf({ migrate: 'tool', seed: 'tool', 'db:seed': 'tool' }, { [file]: 'yarn run db:seed' }),
  ).toMatchObject(
    isRun
      ? { migrate: 'npm run migrate && npm run db:seed', missing: [] }
      : { migrate: 'npm run migrate', missing: [expect.stringContaining("'npm run seed'")] },
  );
});
