import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, describe, expect, it } from 'vitest';
import type { ProgramProcess } from '../../../../platform/programs/loadable-process.ts';
import { program } from '../../runtime/program.ts';
import type { ScriptWorld } from '../../script/script-world.ts';
import { simulate } from '../../script/simulate.ts';
import { postgres } from './postgres.ts';

const client = program('./testing/client.mjs');
const folder = mkdtempSync(join(tmpdir(), 'lockstep-fidelity-'));
afterAll(() => rmSync(folder, { recursive: true }));

function migrations(name: string, ...texts: readonly string[]): string {
  mkdirSync(join(folder, name));
  for (const [at, text] of texts.entries()) writeFileSync(join(folder, name, `${at}.sql`), text);
  return join(folder, name);
}

/** `login` has the form `'user/database'`. */
type Call = (name: string, login: string, ...sql: string[]) => Promise<unknown>;

function withDatabase(db: ProgramProcess, script: (call: Call, world: ScriptWorld) => Promise<void>) {
  return simulate(1, async (world) => {
    await world.start('db', db);
    await world.start('client', client);
    await script(
      (name, login, ...sql) => world.call('client', name, `postgres://${login.replace('/', '@db/')}`, ...sql),
      world,
    );
  });
}

describe('a database from migrations', () => {
  const db = postgres({
    schema: migrations(
      'shop',
      `create table items (tenant text, stock int); create table payments (amount int);
       lock table items; insert into items values ('a', 0), ('b', 0);`,
      `create index concurrently on items (tenant);
       alter table items enable row level security;
       create policy own on items to app using (tenant = 'a');
       grant select on items to reader, app;`,
    ),
    state: 'select current_database() as name',
    invariants: {
      'a table is misspelt': 'select * from itmes',
      'no payment is negative': 'select * from payments where amount < 0',
      'no stock is below zero': 'select * from items where stock < 0',
    },
  });

  it('gives the roles of its schema their declared privileges, and other users all privileges', () =>
    withDatabase(db, async (call) => {
      const tenants = 'select tenant from items order by 1';
      expect(await call('query', 'app/shop', tenants)).toEqual([{ tenant: 'a' }]);
      expect(await call('query', 'reader/shop', tenants)).toEqual([]);
      expect(await call('query', 'app/shop', 'delete from items')).toBe('42501');
      expect(await call('query', 'anyone/shop', tenants)).toHaveLength(2);
    }));

  it('folds and sorts text as a UTF-8 locale does', () =>
    withDatabase(db, async (call) => {
      const sql = `select lower('É') as folded, 'a' < 'B' and 'é' < 'f' as sorted`;
      expect(await call('query', 'app/shop', sql)).toEqual([{ folded: 'é', sorted: true }]);
    }));

  it.each(['postgres', 'shop'])(
    'exists next to the postgres database if the first client connects to %s',
    (first) =>
      withDatabase(db, async (call, world) => {
        await call('hold', `ann/${first}`, 'select 1');
        expect(await call('query', 'ann/shop', 'table items')).toHaveLength(2);
        expect(await call('query', 'ann/postgres', 'table items')).toBe('42P01');
        expect(await call('query', 'ann/other', 'table items')).toBe('3D000');
        expect(world.state('db')).toEqual([{ name: 'shop' }]);
      }),
  );

  it('checks an invariant even while a table that only another invariant queries is locked or missing', async () => {
    const run = withDatabase(db, async (call) => {
      await call('hold', 'ann/shop', 'begin; lock table payments');
      await call('query', 'ann/shop', 'update items set stock = -1');
    });
    await expect(run).rejects.toThrow('no stock is below zero');
  });

  it('checks an invariant between pipelined commits', async () => {
    const run = withDatabase(db, async (call) => {
      await call('pipeline', 'ann/shop', 'update items set stock = -1', 'update items set stock = 0');
    });
    await expect(run).rejects.toThrow('no stock is below zero');
  });
});

it('loads a dump that creates its database, and isolates a second database between runs', async () => {
  const dump = `\\restrict key
SET transaction_timeout = 0;
CREATE DATABASE prod WITH TEMPLATE = template0
  LOCALE = 'xx_XX.utf8';
ALTER DATABASE prod OWNER TO shop;
\\connect prod
ALTER DATABASE prod SET statement_timeout = '7s';
CREATE TABLE items (); ALTER TABLE items OWNER TO shop;
CREATE DATABASE audit;
`;
  const db = postgres({ schema: migrations('dump', dump) });
  for (let run = 0; run < 2; run += 1)
    await withDatabase(db, async (call) => {
      const sql = 'table items; create table more (); show statement_timeout';
      expect(await call('query', 'shop/test', sql)).toEqual([{ statement_timeout: '7s' }]);
      expect(await call('query', 'ann/audit', 'create table log (); table log')).toEqual([]);
    });
});

it('a node with the database option has only that database, and a schema error names the rejected line', async () => {
  await withDatabase(postgres({ database: 'shop' }), async (call) => {
    expect(await call('query', 'ann/other', 'select')).toBe('3D000');
    expect(await call('query', 'ann/shop', 'select')).toEqual([{}]);
  });
  const schema = migrations(
    'broken',
    "set search_path = '';\n-- migrate:up\ncreate table public.a ();\n-- migrate:down\ndrop table public.a;",
    'alter table a owner to shop;\ralter table a add x int;\ralter table c add x int;',
  );
  await expect(postgres({ schema }).load()).rejects.toMatchObject({
    message: 'relation "c" does not exist',
    position: { file: join(schema, '1.sql'), line: 3 },
  });
});
