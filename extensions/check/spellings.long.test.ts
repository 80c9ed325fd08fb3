import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import * as fc from 'fast-check';
import { beforeAll, expect, it } from 'vitest';
import { clientFolder, installClients } from '../programs/databases/shared/testing/install-clients.ts';
import { TestMariadb } from './in-place/testing/mariadb-server.ts';
import { ShopServers, checkedInPlace } from './in-place/testing/shop-servers.ts';
import { runSql } from './in-place/testing/sql-clients.ts';
import { checked, serviceProject } from './testing/projects.ts';
import { MISLEADING_TEXT, literalsOf, spellingsOf } from './testing/sql-spellings.ts';
import type { SqlDialect } from './testing/sql-spellings.ts';

const postgres = new ShopServers();
const mariadb = new TestMariadb();
const DRIVERS = [
  ['pg', 'postgres'],
  ['postgres', 'postgres'],
  ['mysql2', 'mariadb'],
] as const;
const PATHS = ['/members', '/orders', '/visits'];
/** The tables are named like the database, like catalogs, and like keywords. */
const NAMES = ['items', 'app', 'pg_types', 'tables', 'quick', 'information_schema', 'stock$2'];

beforeAll(() => {
  for (const [driver] of DRIVERS) installClients(driver);
});

/** Generates a statement with one string: on its own, in a batch, prepared, or for a write as dynamic SQL. */
function formsOf(dialect: SqlDialect, template: string): fc.Arbitrary<{ text: string; values?: string[] }> {
  const isPostgres = dialect === 'postgres';
  const plain = spellingsOf(dialect, template);
  const prefix = fc.constantFrom(
    "set names 'utf8'",
    'select version()',
    'select count(*) from information_schema.schemata',
  );
  const dynamic = plain
    .chain((sql) => literalsOf(dialect, isPostgres ? `begin ${sql}; end` : sql))
    .map((literal) => `${isPostgres ? 'do' : 'execute immediate'} ${literal}`);
  return fc.oneof(
    fc.record({ text: plain }),
    fc.record({ text: fc.tuple(prefix, plain).map((batch) => batch.join(';')) }),
    fc.record({
      text: spellingsOf(dialect, template.replace('TEXT', isPostgres ? '$1' : '?')),
      values: fc.tuple(MISLEADING_TEXT),
    }),
    ...(template.startsWith('select') ? [] : [fc.record({ text: dynamic })]),
  );
}

function variantsOf(dialect: SqlDialect) {
  return fc
    .tuple(fc.shuffledSubarray(NAMES, { minLength: 3, maxLength: 3 }), fc.boolean())
    .chain(([tables, isQualified]) => {
      const qualifier = isQualified ? `:${dialect === 'postgres' ? 'public' : 'app'} . ` : '';
      const [items, members, visits] = tables.map((name) => `${qualifier}:${name}`);
      const statements = fc.record({
        readStock: formsOf(dialect, `select :app . :n from ${items} as :app where :note <> TEXT`),
        sell: formsOf(dialect, `update ${items} set :n = :n - 1 where :note <> TEXT`),
        countMembers: formsOf(
          dialect,
          `select count(*) as :n from ( select concat( :note , 'x' ) as :x from ${members} where :n = 2 ) :t where :x <> TEXT`,
        ),
        join: formsOf(dialect, `insert into ${members} ( :n , :note ) values ( 2 , TEXT )`),
        visit: formsOf(dialect, `update ${visits} set :n = :n + 1 where :note <> TEXT`),
      });
      return fc.record({ tables: fc.constant(tables), statements });
    });
}

it.each(DRIVERS)(
  'finds the same races however %s spells and sends its statements, in both forms of check',
  (driver, dialect) =>
    fc.assert(
      fc.property(variantsOf(dialect), async ({ tables, statements }) => {
        const schema = tables
          .map((name) => `create table ${name} (n int, note text); insert into ${name} values (1, 'first');`)
          .join('\n');
        const directory = serviceProject(
          'shop.mjs',
          PATHS.map((path) => `await send('POST', '${path}');`).join(''),
          {
            dialect,
            files: {
              node_modules: `-> ${join(clientFolder(driver), 'node_modules')}`,
              'shop.mjs': readFileSync(join(import.meta.dirname, 'testing/spelled-shop.mjs'), 'utf8'),
              'variant.json': JSON.stringify({ driver, statements }),
              'schema.sql': schema,
            },
          },
        );
        const urlOf = (name: string): string =>
          dialect === 'postgres' ? postgres.url(name || 'postgres') : `${mariadb.url}/${name}`;
        await runSql(urlOf(''), 'drop database if exists app', 'create database app');
        await runSql(urlOf('app'), schema);
        const expected = {
          ids: [`race POST /members (${tables[1]})`, `race POST /orders (${tables[0]})`],
          checkedRoutes: PATHS.map((path) => `POST ${path}`),
          unchecked: [],
        };
        expect(
          await checkedInPlace(directory, `DATABASE_URL=${urlOf('app')} node shop.mjs test`),
          'in place',
        ).toMatchObject(expected);
        expect(await checked(directory, '--jobs', '1'), 'simulated').toMatchObject(expected);
      }),
      { seed: driver.length, numRuns: driver === 'postgres' ? 1 : 3, endOnFailure: true },
    ),
);
