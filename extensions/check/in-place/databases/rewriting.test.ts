import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import {
  encodeCommand as encodeMongodb,
  parseMessage,
} from '../../../programs/databases/mongodb/protocol.ts';
import { encodeCommand, parseValue } from '../../../programs/databases/redis/protocol.ts';
import { MARIADB, POSTGRES } from '../../../programs/databases/shared/sql-tokens.ts';
import { Refusal, beyondCopy } from './database-server.ts';
import { MariadbRewriter } from './mariadb/mariadb-statements.ts';
import { NameParameters, withLength } from './mariadb/mariadb-values.ts';
import { rewriteMessage } from './mongodb/mongodb-commands.ts';
import { rewriteBatch } from './postgres/postgres-statements.ts';
import { rewriteCommand } from './redis/redis-commands.ts';

const copyOf = (name: string): Promise<string> => Promise.resolve(`copy_${name}`);
/** In the examples, `§` marks each name that must become that of its copy. */
const unmarked = (sql: string): string => sql.replaceAll('§', '');
const marked = (sql: string): string => sql.replaceAll('copy_', '§');
const passed: string[] = [];
const passedOn = (command: string, isHarmless = true): void => {
  if (!isHarmless) throw beyondCopy(command);
  passed.push(command);
};

/** Returns the commands that a warning would name. */
async function namedBy(rewrite: () => Promise<unknown>): Promise<readonly string[]> {
  passed.length = 0;
  await rewrite();
  return passed;
}

/** Rewrites random sequences of the examples' words. Only a refusal may be thrown. */
async function fuzz(
  examples: readonly string[],
  rewrite: (sql: string) => Promise<string>,
): Promise<Promise<void>> {
  const start = fc
    .tuple(fc.constantFrom(...examples), fc.nat(3), fc.nat(12))
    .map(([sql, from, to]) => unmarked(sql).split(' ').slice(from, to));
  return await fc.assert(
    fc.property(fc.array(start, { maxLength: 3 }), async (parts) => {
      await rewrite(parts.flat().join(' ')).catch((error: unknown) => expect(error).toBeInstanceOf(Refusal));
    }),
    { seed: 1, numRuns: 500 },
  );
}

describe('the statements of PostgreSQL', () => {
  const context = {
    prefix: 'copy_',
    database: "ann's_test",
    guardsOnName: () => passedOn('a guard'),
    forChange: copyOf,
    forLookup: async (name: string) => (name === 'shop' ? copyOf(name) : name),
    hasSharedObjects: (role: string | null) => Promise.resolve(role === 'app' || role === null),
    isOriginalRole: (role: string) => role === 'app' || role === 'admin',
    createsRole() {},
    get harmfulRoutines() {
      return new Map();
    },
    originalThatKeeps: (role: string) => Promise.resolve(role === 'app' ? 'shop' : null),
    passedOn,
  };
  const rewrite = async (sql: string): Promise<string> =>
    (await rewriteBatch(sql, POSTGRES, { ...context })).sql;
  const rewritten = [
    'DROP DATABASE IF EXISTS "§Shop" WITH (FORCE)',
    '/* /* */ a */ create database §a template = §b; drop /**/ database §c',
    'create database §a template template0',
    'alter database §a rename to §b',
    'revoke connect on database §a, §b from public',
    'alter role app in database §a set search_path = test',
    "select 1 from pg_database d where lower(d.datname) = lower('§shop') or datname in ('other', '§shop')",
    "UPDATE pg_database SET datallowconn = false WHERE datname = '§a'",
    "select shop.items.id from §shop.shop.items where datname = 'shop' and note = 'drop database shop'",
    'alter table hosts drop database cascade',
    "do 'begin if true then execute ''alter database §a reset all''; end if; end'",
    "do $$ begin execute format('alter database %I reset all', current_database()); end $$",
    'drop owned by guest',
    'create database §template template default',
    'create database §a template §template10; create database §b template §my_template1',
    'alter database §a set template = b',
    "select pg_database_size('§shop'), pg_database_size(shop), my_pg_database_size('shop'), pg_database_sizes('shop')",
    "select has_database_privilege('shop', '§shop', 'shop'), has_database_privileges('shop', 'a')",
    'select §shop.public.items.id from items',
    "select 1 from pg_stat_activity where '§shop' = datname or datname::text <> '§shop' or datname = shop",
    "select 1 from pg_database d, hosts h where h.datname = 'shop' or old_datname = 'shop' or datnames = 'shop'",
    "select 1 from my_pg_database where datname = 'shop'",
    "select 'shop', datname from pg_database, pg_roles where pg_database.datname like '§shop'",
    "select 1 from information_schema.tables where table_catalog = '§shop'",
    "select '§shop' = current_database(), '§shop' = lower(current_database())",
    "create function f(a text default 'drop database a') returns void as 'drop database §a' language sql",
    "do $$ begin raise notice 'on database a'; execute 'select ' || 1; end $$",
    "do $$ begin perform 'drop owned'; end $$",
    'grant execute on function dblink(text) to app; select my_dblink(), dblink_get_pkey()',
    'update my_pg_database set a = 1; update pg_databases set a = 1',
    'copy items from stdin; select * from program',
    "copy (select * from items where id similar to 'a%') to stdout; copy items from '/items.csv'",
    "do $$ begin create trigger t after insert on a execute function s.f(); comment on table a is 'in database order'; end $$",
    "do $$ begin grant execute on function f to app; insert into notes values ('drop owned'); end $$",
    'drop role guest; drop user mapping for app server s',
  ];
  const refused = [
    'drop owned by guest, app',
    'drop owned by current_user',
    "delete from pg_database where datname = 'a'",
    "update pg_database set datallowconn = false where datname > 'a'",
    'update pg_database set datallowconn = false where datname = other',
    "update pg_database set datname = 'b' where datname = 'a'",
    "update pg_database set datallowconn = false from items where datname = 'a'",
    'create function f(text) returns void as $$ update pg_database set datconnlimit = 0 where datname = $1 $$',
    "do $$ begin execute 'drop owned by ' || name; end $$",
    "do $$ begin execute 'alter database shop set a = ' || current_database(); end $$",
    "do $$ declare function text = 'alter database shop reset all'; begin execute function; end $$",
    "do $$ begin create trigger t after insert on a execute function run('alter database shop reset all'); end $$",
    "do $$ begin create trigger t after insert on a execute function f(); execute 'alter database ' || name; end $$",
    "do $$ begin for r in execute procedure || 'on database a' loop create trigger t after insert on a execute function f(); end loop; end $$",
    "do $$ begin grant execute on function run to app; perform run('drop owned by app'); end $$",
    'drop role if exists guest, APP',
    "select dblink('a', 'b')",
    'create foreign table a () server s',
    'import foreign schema a from server s into b',
    'create subscription s',
    "copy items to program 'cat'",
    "copy items to '/exports/items.csv'",
    "select lo_export(1, '/exports/a')",
    "do $$ begin if true then copy items to '/exports/items.csv'; end if; end $$",
    "create procedure public.p() as $$ copy items to '/exports/a' $$; call p()",
    "create function f() as $$ select lo_export(1, '/a') $$; create function g() as $$ select f() $$; select g()",
    'alter system reset all',
    "select pg_drop_replication_slot('a')",
    'revoke all on tablespace t from a',
    "alter role admin password 'a'",
    'alter user current_user nologin',
    'drop role guest, admin',
    'revoke guest from admin',
    "comment on role admin is 'b'",
    "do $$ begin execute 'alter role ' || name || ' nologin'; end $$",
    'do $$ begin if false then create role admin; end if; alter role admin nologin; end $$',
    'do $$ begin create role admin; exception when duplicate_object then alter role admin nologin; end $$',
    'reassign owned by app to guest',
    "update pg_database set datallowconn = false where true or datname = 'a'",
    'delete from pg_catalog.pg_db_role_setting',
    "do $$ begin execute 'alter database ' || name || ' reset all'; end $$",
    "select dblink_exec ( 'dbname=shop', 'truncate items' )",
  ];

  it.each(rewritten)('%s', async (sql) =>
    expect(marked(await rewrite(unmarked(sql))).replace(/[ "]/g, '')).toBe(sql.replace(/[ "]/g, '')),
  );
  it.each(refused)('refuse %s', (sql) => expect(rewrite(sql)).rejects.toThrow(Refusal));
  it('are refused with the words that make their dynamic SQL suspect', () =>
    expect(rewrite("do $$ begin execute name; perform 'kept in database order'; end $$")).rejects.toThrow(
      'a string that contains IN DATABASE',
    ));
  it('may be malformed', () => fuzz([...rewritten, ...refused], rewrite));
  it.each(["like '%test'", "not ilike 'shop'", "similar to '%_test'", "!~* 'test$'"])(
    'match the name of the original with %s',
    async (test) =>
      expect(await rewrite(`select current_database() ${test}`)).toBe(`select ('ann''s_test'::name) ${test}`),
  );
  it('are noted if they may raise an error because of the name of the copy', async () => {
    passed.length = 0;
    await rewrite("do $$ begin assert current_database() ~ 'test'; end $$");
    await rewrite("do $$ begin assert right(current_database(), 4) = 'test'; end $$");
    expect(passed).toEqual(['a guard']);
  });
  it.each([
    [
      'do $$ begin create role a; end $$; grant a to admin; grant all on items to a',
      ['CREATE ROLE', 'GRANT'],
    ],
    [
      "alter role a login; comment on role a is 'b'; revoke admin from a",
      ['ALTER ROLE', 'COMMENT ON ROLE', 'REVOKE'],
    ],
    [
      'do $$ begin if false then create role admin; alter role admin login; end if; end $$',
      ['CREATE ROLE', 'ALTER ROLE'],
    ],
    [
      "do $$ begin execute 'alter database ' || current_database() || ' reset all'; end $$",
      ['ALTER DATABASE'],
    ],
    [
      "create function f() returns void as $$ begin perform lo_export(1, '/a'); end $$",
      ['lo_export() (if its routine was called)'],
    ],
    ["create procedure p() as $$ copy items to '/a' $$", [expect.stringMatching(/^COPY.*routine/)]],
    [
      "create procedure p() as $$ copy items to '/a' $$; drop procedure p()",
      [expect.stringMatching(/^COPY/)],
    ],
    ["copy (select * from items where id similar to 'a%') to stdout", []],
    ['checkpoint; grant execute on function pg_promote(boolean, integer) to a', []],
    ['alter role a in database b reset all; drop user mapping for a server s', []],
    ['drop database a; create database a; grant all on database a to b', []],
    ['select pg_terminate_backend(1)', []],
    ["do $$ begin execute 'create database a'; end $$", []],
  ])('are passed on, and named if they outlast the copies: %s', async (sql, names) =>
    expect(await namedBy(() => rewrite(sql))).toEqual(names),
  );
  it('give an existing role its settings only in the copy', async () => {
    const { sql } = await rewriteBatch('alter role admin set search_path = a', POSTGRES, {
      ...context,
      database: 'shop',
    });
    expect(sql).toBe('alter role admin in database "copy_shop" set search_path = a');
  });
});

describe('the statements of MariaDB', () => {
  const context = {
    copyOf: async (name: string) => (/^(?:mysql|information_schema)$/.test(name) ? name : copyOf(name)),
    exists: (name: string) => name === 'shop',
    contains: (_: string, object: string) => object === 'items',
    hasPrivileges: (user: string) => user === 'clerk',
    restrictedAccount: null,
    runUnrestricted: () => Promise.resolve(true),
    passedOn,
    refuse(what: string) {
      throw beyondCopy(what);
    },
  };
  const rewrite = async (sql: string): Promise<string> =>
    (await new MariadbRewriter(context).rewrite(sql, MARIADB)).sql;
  const rewritten = [
    '-- The schema.\nUSE §shop;',
    'drop database -- old\n§shop',
    '# use shop\nselect a.use from a use key (i)',
    'drop schema if exists`§other`',
    '/*!40000 DROP DATABASE IF EXISTS `§shop`*/',
    'delete a from a, `§shop` . items',
    'create table "§shop"."fresh" (n int references §shop.fresh (n))',
    'select §shop.fresh.n, shop.items, shop.* from §shop.items shop',
    'rename table shop to §shop.fresh',
    'alter database character set utf8; create database §comment',
    "show tables from §shop; show columns from items; show databases like '§shop'",
    'select §shop.total(), nextval(§shop.ids), next value for §shop.ids, other.n, @shop.n from shop',
    'delete §shop.items from §shop.items, shop where shop.items = 1',
    'delete shop.* from shop',
    'create view v as select shop.items from shop',
    'create trigger shop before insert on §shop.items for each row set new.n = 1',
    'alter table shop add check (shop.n > 0)',
    "select 1 from tenants where db = 'shop'",
    "select 1 from mysql.db where db = '§shop' or db = 'other' or dbs = 'shop' or mydb = 'shop'",
    "execute immediate 'delete from §shop.items where id = ?' using 1",
    'prepare s from "select 1"; set @a = \'shop\'',
    "set @a = (select 1 from mysql.db where db = '§shop')",
    'drop user guest@clerk; create user if not exists clerk; revoke all on §shop.* from clerk',
    'create table t as select mysql.user.host from mysql.user',
    'use mysql; show create database mysql; select * from user; create table §shop.t (n int)',
    'use §mysql_test; drop table t; use §my_sys; drop table t',
    'create table t (n int) engine = innodb; update cars set engine = spider',
    "set sql_mode = 'ANSI'; set @a = 'no_backslash_escapes'; select '\\n'",
    "select '\\n'; set sql_mode = 'NO_BACKSLASH_ESCAPES'",
    "select @@sql_mode = 'NO_BACKSLASH_ESCAPES'; select '\\n'",
    'show columns from items in §shop',
    'grant all on §other.* to app',
    "select 1 from information_schema.tables, tenants t where `TABLE_SCHEMA` = '§shop' and t.schema_name = 'shop'",
    "prepare s from 'truncate §shop.items'",
    'use mysql; create database §a; create user app; flush privileges; use §a; create table t (n int)',
  ];
  const refused = [
    'use mysql; insert into orders values (1)',
    'create index i on mysql.orders (id)',
    'drop database mysql',
    'shutdown',
    'call mysql.clean()',
    'use mysql; call clean()',
    'use mysql; alter table shop.items rename to items',
    'use mysql; prepare s from @s',
    'update items, mysql.user set a = 1',
    "do 1; execute immediate concat('truncate ', 'shop.items')",
    "execute immediate 'truncate ' 'shop.items'",
    "set @s = 'truncate shop.items'; prepare s from @s",
    "set @s = concat('truncate sh', 'op.items'); prepare s from @s",
    "drop user if exists guest, 'clerk'@'%'",
    'rename user clerk to guest',
    'create or replace user `clerk`@localhost',
    'revoke select on *.* from clerk',
    'revoke all privileges, grant option from app',
    "alter user clerk identified by 'a'",
    "alter user user() identified by 'a'",
    "set password for clerk = password('a')",
    "set password = password('a')",
    'set default role a for clerk',
    "grant all on shop.* to clerk identified by 'a'",
    'reset master',
    "purge binary logs to 'a'",
    'flush tables with read lock',
    "select 1 into outfile '/exports/a'",
    'set persist max_connections = 200',
    'set a = 1, global b = 2',
    'set @a = 1, @@GLOBAL.b := 2',
    'set @@global.hot.key_buffer_size = 2',
    'set global max_connections = 200, read_only = 1',
    'create procedure p() begin if 1 then do 1; end if; end; reset master',
    'grant all on `sho%`.* to app',
    'create table t (n int) engine = federated',
    "set sql_mode = 'NO_BACKSLASH_ESCAPES'; select '\\'; drop database shop -- '",
  ];

  it.each(rewritten)('%s', async (sql) => expect(marked(await rewrite(unmarked(sql)))).toBe(sql));
  it.each(refused)('refuse %s', (sql) => expect(rewrite(sql)).rejects.toThrow(Refusal));
  it('may be malformed', () => fuzz([...rewritten, ...refused], rewrite));

  it.each([
    [
      'create definer = root@localhost procedure p() prepare s from @s',
      'create definer = restricted procedure p() prepare s from @s',
    ],
    [
      'create definer=`a`@`%` procedure p() begin do 1; execute immediate @s; end',
      'create definer=restricted procedure p() begin do 1; execute immediate @s; end',
    ],
    [
      'create definer = current_user() procedure p() prepare s from @s',
      'create definer = restricted procedure p() prepare s from @s',
    ],
    [
      'create definer = root@localhost procedure p() do 1',
      'create definer = root@localhost procedure p() do 1',
    ],
    [
      "create procedure p() begin select 1 from v where definer = 'x'; execute immediate @s; end",
      "create procedure p() begin select 1 from v where definer = 'x'; execute immediate @s; end",
    ],
    ['grant all on *.* to guest', 'do 0'],
    ["prepare s from 'grant all on *.* to guest'", "prepare s from 'grant all on *.* to guest'"],
  ])('run with a restricted account: %s', async (sql, expected) => {
    const restricted = new MariadbRewriter({ ...context, restrictedAccount: 'restricted' });
    expect((await restricted.rewrite(sql, MARIADB)).sql).toBe(expected);
  });

  const runInSession = async (batches: readonly string[]): Promise<void> => {
    const restricted = new MariadbRewriter({ ...context, restrictedAccount: 'restricted' });
    for (const sql of batches) await restricted.rewrite(sql, MARIADB);
  };

  it.each([
    ["create procedure run(q text) execute immediate q; call run('drop user clerk')"],
    ['create procedure p() execute immediate @s', "set @s = 'drop user clerk'"],
    ['set statement max_statement_time = 9 for drop user clerk'],
  ])('are refused if they may drop an account indirectly: %s', async (...batches) => {
    await expect(runInSession(batches)).rejects.toThrow('DROP USER');
  });

  it.each([
    ["set @s = if(1, 'ALTER TABLE users DROP role', 'do 0')"],
    ["insert into actions values (@id, 'Drop user')"],
    ["set @label = 'Revoke access'"],
  ])('may be followed by computed SQL: %s', async (sql) => {
    await expect(runInSession([sql, 'prepare s from @s'])).resolves.toBeUndefined();
  });

  it('are refused if computed SQL would run with the privileges of any caller', async () => {
    const restricted = new MariadbRewriter({ ...context, restrictedAccount: 'restricted' });
    const sql = 'create procedure p() sql security invoker begin do 1; execute immediate @s; end';
    await expect(restricted.rewrite(sql, MARIADB)).rejects.toThrow('dynamic SQL');
  });

  it.each([
    ['grant a to b; revoke select on *.* from b; grant all on shop.* to b', ['GRANT', 'REVOKE']],
    [
      "alter user a identified by 'b'; set password for a = password('clerk')",
      ['ALTER USER', 'SET PASSWORD'],
    ],
    [
      'set @a = 1, @@GLOBAL.max_connections := 200; set global log_bin_trust_function_creators = 1',
      ['SET GLOBAL', 'SET GLOBAL'],
    ],
    [
      'create procedure p() begin if 1 then do 1; end if; reset master; end',
      ['RESET (if its routine was called)'],
    ],
    ['set @global = 1, @b = concat(1, @@global.b); set @@session.a = @@global.a', []],
    ['update t set a = 1, global = 2', []],
    ['flush privileges; alter database character set utf8', []],
    ["drop database a; prepare s from 'create database a'", []],
  ])('are passed on, and named if they outlast the copies: %s', async (sql, names) =>
    expect(await namedBy(() => rewrite(sql))).toEqual(names),
  );

  it('are refused for a change of a system database, even with a global assignment', () =>
    expect(rewrite('set statement a = 1, global b = 2 for delete from mysql.user')).rejects.toThrow(Refusal));

  it('get the name of a copy as a parameter, after any other values', () => {
    const value = fc.oneof(
      fc.constant({ type: 8, bytes: Buffer.alloc(8, 0xfc) }),
      fc.constant({ type: 253, bytes: Buffer.alloc(0) }),
      fc.nat(300).map((length) => ({ type: 252, bytes: withLength(Buffer.alloc(length, 0xff)) })),
    );
    return fc.assert(
      fc.property(fc.array(value, { maxLength: 7 }), async (others) => {
        const execute = (name: string): Buffer => {
          const all = [...others, { type: 253, bytes: withLength(Buffer.from(name)) }];
          const nulls = all.reduce((bits, { bytes }, at) => bits | (Number(bytes.length === 0) << at), 0);
          return Buffer.concat([
            Buffer.alloc(10),
            Buffer.of(nulls, 1, ...all.flatMap(({ type }) => [type, 0])),
            ...all.map(({ bytes }) => bytes),
          ]);
        };
        const body = await new NameParameters([others.length], others.length + 1).rewrite(
          execute('shop'),
          copyOf,
        );
        expect(body.toString('hex')).toBe(execute('copy_shop').toString('hex'));
      }),
      { seed: 1 },
    );
  });
});

describe('the commands of Redis', () => {
  const rewrite = async (...args: string[]): Promise<unknown> =>
    parseValue(
      await rewriteCommand(encodeCommand(args), {
        select: (index) => Promise.resolve(15 - index),
        flushAll: () => [15, 14],
        passedOn,
      }),
      0,
    )?.value;

  it('select and flush only copies', async () => {
    expect(await rewrite('select', '1')).toEqual(['SELECT', '14']);
    expect(await rewrite('FlushAll', 'async')).toEqual(['EVAL', expect.any(String), '0', '15', '14']);
  });

  it.each([
    'set flushall reset',
    'get move',
    'lmove a b left left',
    'copy a db replace',
    'mset a b db c',
    'incr 1',
    'select 1x',
    'select x1',
    'config set maxmemory-policy noeviction',
    "eval redis.call('copy','a','b') 0 flushalls noswapdb",
    'publish __keyspace@0__ a',
    'subscribe my__keyspace@0__',
  ])('leave %s unchanged', async (line) =>
    expect(await rewrite(...line.split(' '))).toEqual(line.split(' ')),
  );

  it.each([
    ['fcall a 0', []],
    ['config set notify-keyspace-events Ex', ['CONFIG SET']],
  ])('are passed on, and named if they outlast the copies: %s', async (line, names) =>
    expect(await namedBy(() => rewrite(...line.split(' ')))).toEqual(names),
  );

  it.each([
    [['MOVE', 'key', '0']],
    [['copy', 'a b', 'c', 'replace', 'db', '0']],
    [['client', 'kill', 'type', 'normal']],
    [['eval', "redis.call('select', 0)", '0']],
    [['reset']],
    [['config', 'rewrite']],
    [['config', 'set', 'notify-keyspace-events', 'Ex', 'save', '']],
    [['function', 'load', 'replace', '#!lua name=a']],
    [['acl', 'deluser', 'a']],
    [['config', 'set', 'hz', '10', 'maxmemory-policy', 'allkeys-lru']],
    [['evalsha', 'a1', '0', 'flushall']],
    [['script', 'load', "redis.call ( 'copy', 'a', 'b', 'db', 0)"]],
    [['config', 'set', 'maxmemory', '1mb']],
  ])('refuse %j', (args) => expect(rewrite(...args)).rejects.toThrow(Refusal));
});

describe('the commands of MongoDB', () => {
  it('change in their database only', () =>
    fc.assert(
      fc.property(fc.string(), async (text) => {
        const command = { insert: 'notes', documents: [{ text, link: { $db: 'shop' } }], $db: 'shop' };
        expect(
          parseMessage(await rewriteMessage(encodeMongodb(command), { copyFor: copyOf, passedOn }))?.body,
        ).toEqual({
          ...command,
          $db: 'copy_shop',
        });
      }),
      { seed: 1 },
    ));

  it.each([
    { aggregate: 'a', pipeline: [{ $out: { db: 'b', coll: 'c' } }], $db: 'a' },
    { aggregate: 'a', pipeline: [{ $merge: 'b' }], $db: 'local' },
    { dropDatabase: 1, $db: 'local' },
    { dropUser: 'a', $db: 'admin' },
    { setParameter: 1, ttlMonitorEnabled: false, $db: 'admin' },
    { commandOfTheFuture: 1, $db: 'admin' },
  ])('refuse %j', (command) =>
    expect(rewriteMessage(encodeMongodb(command), { copyFor: copyOf, passedOn })).rejects.toThrow(Refusal),
  );
});
