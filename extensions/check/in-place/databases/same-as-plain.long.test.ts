import { execFileSync } from 'node:child_process';
import * as fc from 'fast-check';
import { beforeAll, expect, it } from 'vitest';
import { installClients } from '../../../programs/databases/shared/testing/install-clients.ts';
import { messageOf } from '../../../../runner/host/command-error.ts';
import { spellingsOf } from '../../testing/sql-spellings.ts';
import type { SqlDialect } from '../../testing/sql-spellings.ts';
import { TestMariadb } from '../testing/mariadb-server.ts';
import { ShopServers } from '../testing/shop-servers.ts';
import { connect, runSql } from '../testing/sql-clients.ts';
import { throughHub } from '../testing/through-hub.ts';

const postgres = new ShopServers();
const mariadb = new TestMariadb();
beforeAll(() => installClients('mysql2'));

/** A server with the databases `shop` and `auth`, in which a table, its columns and its rows are named like databases. */
interface Subject {
  readonly dialect: SqlDialect;
  readonly runs: number;
  url(): string;
  reset(): Promise<unknown>;
  /** The data, the schemas, the settings and the privileges of the originals. */
  dump(): Promise<string>;
  /** Templates for {@link spellingsOf}, one a line. A parameter gets the value `shop`. */
  readonly statements: string;
  /** The only statements that may be refused. One of them ends each script. */
  readonly unsafe: string;
}

const TABLES = `create table items (id int, note text); insert into items values (1, 'shop');
  create table shop (items int, datname text, schema_name text); insert into shop values (1, 'shop', 'shop');`;
const COMMON = `insert into :items values ( 2 , TEXT )
  update :shop set :items = :shop . :items + 1 where :datname|:schema_name = 'shop'
  select :auth . :id , :auth . :note , TEXT as :t from :items :auth order by 1 , 2
  select :shop . * from :shop , :items where :shop . :items >= :items . :id
  select * from :missing
  create|drop database :auth|:fresh`;

const POSTGRES: Subject = {
  dialect: 'postgres',
  runs: 25,
  url: () => postgres.url('shop'),
  async reset() {
    const drops = ['shop', 'auth', 'fresh'].map((name) => `drop database if exists ${name} with (force)`);
    await runSql(
      postgres.url('postgres'),
      ...drops,
      'drop role if exists app; create role app',
      'create database shop',
      'create database auth owner app',
    );
    await runSql(
      postgres.url('shop'),
      `${TABLES} revoke all on database shop from public; grant connect on database shop to app`,
    );
  },
  dump: () =>
    Promise.resolve(
      execFileSync('pg_dumpall', ['-d', postgres.url('postgres')], { encoding: 'utf8' }).replace(
        /^\\(?:un)?restrict .*/gm,
        '',
      ),
    ),
  statements: `${COMMON}
    delete from :shop . :public . :items where :shop . :public . :items . :id = 1
    select current_database ( ) as :a , current_database ( ) = 'shop' as :b , concat ( TEXT , current_database ( ) )
    create database :fresh template :auth|'auth'|:template0
    alter database :auth rename to :fresh
    alter database :shop|:auth connection limit 7|8
    alter role|user :app in database :shop|:auth set work_mem = '5MB'
    grant create|temp on database :auth , :shop to :app
    revoke all on database :shop from :app
    comment on database :shop is TEXT
    update :pg_database set :datconnlimit = 9 where :datname = 'auth'|$1
    do 'begin~alter~database~shop~connection~limit~5;~end'
    do 'begin~execute~$$alter~database~auth~set~work_mem=900$$;~end'
    select :datname , :datconnlimit from :pg_database :d where :d . :datname = 'auth'|'fresh'|$1
    select :setconfig from :pg_db_role_setting join :pg_database on :oid = :setdatabase where 'shop' = :datname and :setrole > 0
    select has_database_privilege ( 'app' , 'shop' , 'temp'|'connect' )
    select count(*) from :information_schema . :tables where :table_catalog in ( 'shop' , TEXT )
    select pg_terminate_backend ( :pid ) from :pg_stat_activity where :datname = 'fresh'`,
  unsafe: `drop owned by :app
    reassign owned by :app to current_user
    update :pg_catalog . :pg_database set :datconnlimit = 3 where :datname like 'sh%'
    do 'begin~execute~format($$alter~database~%I~connection~limit~2$$,~$$shop$$);~end'`,
};

const MARIADB: Subject = {
  dialect: 'mariadb',
  runs: 60,
  url: () => `${mariadb.url}/shop`,
  reset: () =>
    runSql(
      mariadb.url,
      ...['auth', 'shop'].map((name) => `create or replace database ${name}; use ${name}; ${TABLES}`),
      `drop database if exists fresh; create or replace user clerk; grant select on shop.* to clerk; create sequence ids nocache;
      create view notes as select note, 'shop.items' as label from auth.items;
      create procedure wipe() begin select count(*) from items; delete from auth.items; end;
      create trigger counted after insert on items for each row update auth.shop set shop.items = shop.items + 1`,
    ),
  dump: () =>
    runSql(
      mariadb.url,
      'show databases; show grants for clerk; show tables in mysql; select * from shop.ids',
      ...['shop', 'auth'].map(
        (name) =>
          `use ${name}; show create database ${name}; show tables; show create table items; select * from items, shop`,
      ),
    ),
  statements: `${COMMON}
    use :shop|:auth|:fresh
    select database() as :a , database() = 'shop' as :b , concat( TEXT , database() ) as :c
    update :auth . :items :shop , :shop . :shop :auth set :shop . :note = TEXT , :auth . :items = 5
    delete :shop . :items from :shop . :items join :auth . :shop on :id = :auth . :shop . :items
    replace :shop|:auth . :items select :shop . :items , TEXT from :shop
    select * from :shop|:auth . :items|:shop|:notes order by 1 , 2
    select nextval( :shop . :ids ) as :shop
    truncate :auth . :items
    call :shop . :wipe ( )
    create table :shop|:fresh . :carts like :shop
    create view :shop . :totals as select :shop . :items from :shop
    create index :shop on :shop . :items ( :id )
    alter table :auth . :shop rename :shop . :carts
    drop table if exists :auth , :auth . :items
    alter schema :shop|:auth character set ascii
    grant insert on :shop . *|:items to :clerk
    revoke select on :shop . * from :clerk
    show tables from|in :shop|:auth
    show databases like 'shop'|'auth'|'fresh'
    select :table_schema , :table_name from :information_schema . :tables where :table_schema = 'shop'|? order by 2
    execute immediate 'delete~from~auth.items'`,
  unsafe: `create table :mysql . :orders ( :id int )
    use :mysql ; create table :orders ( :id int )
    set @s = 'delete~from~shop.items' ; prepare :s from @s ; execute :s
    revoke all privileges , grant option from :clerk`,
};

interface Step {
  readonly sql: string;
  readonly values?: readonly string[];
}

function stepsOf(dialect: SqlDialect, templates: string): fc.Arbitrary<Step> {
  const lines = templates.split(/\n */);
  const spelled = (list: readonly string[]): fc.Arbitrary<string> =>
    fc.oneof(...list.map((line) => spellingsOf(dialect, line)));
  const plain = spelled(lines.map((line) => line.replace(/\|(?:\?|\$1)/, '')));
  const prepared = lines
    .filter((line) => /\?|\$1/.test(line))
    .map((line) => line.replace(/\S+\|(?=\?|\$1)/, ''));
  return fc.oneof(
    { weight: 6, arbitrary: plain.map((sql) => ({ sql })) },
    { weight: 2, arbitrary: fc.tuple(plain, plain).map((batch) => ({ sql: batch.join(';') })) },
    ...(prepared.length === 0 ? [] : [spelled(prepared).map((sql) => ({ sql, values: ['shop'] }))]),
  );
}

/** Returns each step with its result or its error, up to the first one that is refused. */
async function resultsOf(
  url: string,
  steps: readonly Step[],
  refusals: readonly string[] = [],
): Promise<readonly string[][]> {
  const client = await connect(url);
  const results: string[][] = [];
  for (const { sql, values } of steps) {
    const result = await client.query(sql, values).then((each) => JSON.stringify(each), messageOf);
    if (refusals.length > 0) break;
    results.push([sql, result]);
  }
  await client.close();
  return results;
}

it.each([POSTGRES, MARIADB])(
  'never changes an original of $dialect, and gives the results of a plain server',
  (subject) => {
    const { dialect, statements, unsafe } = subject;
    const scripts = fc.array(stepsOf(dialect, statements), { minLength: 20, maxLength: 20 });
    return fc.assert(
      fc.property(scripts, stepsOf(dialect, unsafe), async (safe, last) => {
        const steps = [...safe, last];
        await subject.reset();
        const before = await subject.dump();
        let results: readonly string[][] = [];
        const { warnings } = await throughHub(
          subject.url(),
          async (url, refusals) => (results = await resultsOf(url, steps, refusals)),
        );
        expect(await subject.dump()).toBe(before);
        expect(warnings).toEqual([]);
        expect(safe[results.length], 'a safe statement was refused').toBeUndefined();
        expect(results).toEqual(await resultsOf(subject.url(), steps.slice(0, results.length)));
        expect(results.filter(([, result]) => result?.includes('syntax'))).toEqual([]);
      }),
      { seed: 1, numRuns: subject.runs, endOnFailure: true },
    );
  },
);
