import * as fc from 'fast-check';
import pg from 'pg';
import { expect, it, onTestFinished } from 'vitest';
import { postgres } from '../../../programs/databases/postgres/postgres.ts';
import { PostgresStore } from './postgres-store.ts';
import { Stores } from './stores.ts';
import { DECIMAL, HEX, TEXT, TIMESTAMP, expectRoundTrips, integer, serve } from './testing/round-trip.ts';

/** The part of the driver that this test uses. It has no types of its own. */
interface Client {
  on(event: 'error', listener: () => void): Client;
  connect(): Promise<void>;
  end(): Promise<void>;
  query(config: object): Promise<{ rows: unknown[][] } | { rows: unknown[][] }[]>;
}

async function connect() {
  const { Client } = pg as { Client: new (options: object) => Client };
  const client = new Client({
    host: '127.0.0.1',
    port: await serve(postgres()),
    user: 'app',
    database: 'app',
  });
  await client.on('error', () => {}).connect();
  onTestFinished(() => client.end());
  const asText = { rowMode: 'array', types: { getTypeParser: () => String } };
  const rows = async (text: string, values?: unknown[]): Promise<unknown[][]> =>
    [await client.query({ text, values, ...asText })].flat().at(-1)?.rows ?? [];
  const store = new PostgresStore({
    kind: 'postgres',
    query: async (text) => [{ value: (await rows(text))[0]?.[0] }],
  });
  return { rows, store };
}

const of = fc.constantFrom<string>;
const SPECIAL = of('NaN', 'Infinity', '-Infinity');
const NATURAL = fc.nat().map(String);
const POINT = fc
  .tuple(fc.double({ min: -1e9, max: 1e9, noNaN: true }), fc.nat(99))
  .map((xy) => `(${String(xy)})`);
const TIME = fc.oneof(TIMESTAMP, of('infinity', '0044-03-15 12:00 BC'));
const JSON_TEXT = fc.oneof(
  fc.json({ maxDepth: 1 }).filter((text) => !text.includes('\\u0000')),
  of('null', '"null"', '9007199254740993'),
);
const BITS = fc.nat().map((number) => number.toString(2).padStart(31, '0'));
const octets = (length: number) =>
  fc.uint8Array({ minLength: length, maxLength: length }).map((bytes) => Buffer.from(bytes).toString('hex'));
const ranges = (name: string, bound: fc.Arbitrary<string>) => ({
  [`${name}range`]: fc.oneof(
    of('empty'),
    bound.map((from) => `["${from}",)`),
  ),
  [`${name}multirange`]: fc.oneof(
    of('{}'),
    bound.map((from) => `{["${from}",)}`),
  ),
});

/** The input text of a value, by type. */
const VALUES: Record<string, fc.Arbitrary<string>> = {
  bool: of('t', 'f'),
  int2: integer(16),
  int4: integer(32),
  int8: integer(64),
  money: integer(40),
  float4: fc.float().map(String),
  float8: fc.double().map(String),
  numeric: fc.oneof(DECIMAL, SPECIAL),
  text: TEXT,
  varchar: TEXT,
  bpchar: TEXT.map((text) => `${text} `),
  name: TEXT,
  char: of('a', '\\', '\\377'),
  bytea: HEX.map((hex) => `\\x${hex}`),
  bit: BITS,
  varbit: BITS,
  uuid: fc.uuid(),
  json: JSON_TEXT,
  jsonb: JSON_TEXT,
  date: TIME,
  timestamp: TIME,
  timestamptz: TIME,
  interval: integer(20).map((n) => `1 month ${n} days 0.000001 s`),
  time: TIMESTAMP.map((text) => text.slice(11)),
  timetz: TIMESTAMP.map((text) => `${text.slice(11)}+05:30`),
  inet: fc.oneof(fc.ipV4(), fc.ipV6()),
  cidr: fc.ipV4(),
  macaddr: octets(6),
  macaddr8: octets(8),
  point: POINT,
  lseg: POINT.map((p) => `[${p},(1,1)]`),
  box: POINT.map((p) => `${p},(1,1)`),
  line: NATURAL.map((n) => `{1,2,${n}}`),
  path: POINT.map((p) => `[${p},(1,1)]`),
  polygon: POINT.map((p) => `(${p},(1,1))`),
  circle: POINT.map((p) => `<${p},2>`),
  xml: NATURAL.map((n) => `<a b="${n}"/> c`),
  jsonpath: NATURAL.map((n) => `$.a[${n}]`),
  tsvector: NATURAL.map((n) => `a:1A 'b ${n}'`),
  tsquery: NATURAL.map((n) => `a & !${n}:*`),
  oid: NATURAL,
  xid: NATURAL,
  xid8: NATURAL,
  cid: NATURAL,
  tid: NATURAL.map((n) => `(${n},1)`),
  pg_lsn: NATURAL.map((n) => `1/${n.slice(0, 8)}`),
  pg_snapshot: of('10:20:14', '5:5:'),
  txid_snapshot: of('10:20:14', '5:5:'),
  refcursor: TEXT,
  regclass: of('pg_class', 'pg_type'),
  regtype: of('int4', 'text'),
  regproc: of('now', 'pi'),
  regprocedure: of('now()', 'pi()'),
  regoper: of('||/', '|/'),
  regoperator: of('+(int4,int4)'),
  regrole: of('postgres'),
  regnamespace: of('public'),
  regconfig: of('simple', 'english'),
  regdictionary: of('simple'),
  regcollation: of('"C"'),
  ...ranges('int4', integer(31)),
  ...ranges('int8', integer(63)),
  ...ranges('num', DECIMAL),
  ...ranges('date', TIMESTAMP),
  ...ranges('ts', TIMESTAMP),
  ...ranges('tstz', TIMESTAMP),
  mood: of('sad', 'it\'s "fine"'),
  pair: of('(,)', '(1,"a,b")'),
  document: JSON_TEXT,
  _int4: of('{}', '{{1,2},{3,NULL}}', '[0:1]={1,2}'),
  _jsonb: of('{"null",NULL}', '{"{\\"a\\": 1}"}'),
  _text: fc
    .array(TEXT, { maxLength: 3 })
    .map((items) => `{${items.map((item) => `"${item.replace(/["\\]/g, '\\$&')}"`).join(',')}}`),
};

it('saves, changes and restores random rows of every built-in column type', async () => {
  const { rows, store } = await connect();
  const types = Object.keys(VALUES);
  const builtIn = await rows(`select typname from pg_type where typnamespace = 'pg_catalog'::regnamespace
    and typtype in ('b', 'r', 'm') and typcategory not in ('A', 'Z') and typsend <> 0 and typname not in ('aclitem', 'gtsvector')`);
  expect(builtIn.flat().filter((name) => !types.includes(String(name)))).toEqual([]);
  await rows(`create type mood as enum ('sad', 'it''s "fine"'); create type pair as (a int, b text); create domain document as jsonb;
    create table "all ""types""" (${types.map((type) => `"${type}" "${type}"`).join(', ')})`);
  const row = fc.tuple(...Object.values(VALUES).map((value) => fc.option(value, { freq: 8 })));
  await expectRoundTrips(store, fc.array(row, { maxLength: 3 }), {
    async fill(data) {
      await rows('delete from "all ""types"""');
      for (const values of data)
        await rows(
          `insert into "all ""types""" values (${types.map((_, at) => `$${at + 1}`).join(', ')})`,
          values,
        );
    },
    dump: () => rows('select record_send(t) from "all ""types""" t order by 1'),
  });
});

it('restores every kind of table without firing triggers, and advances sequences only as far as needed', async () => {
  const { rows, store } = await connect();
  await rows(`create table parts (id int generated always as identity, twice int generated always as (id * 2) stored) partition by range (id);
    create table parts_all partition of parts default;
    create unlogged table parent (id serial primary key); create table child (note text) inherits (parent);
    create table fired (at int); create sequence numbers;
    create function fire() returns trigger language plpgsql as 'begin insert into fired values (1); return new; end';
    create trigger always after insert or delete on parent for each row execute function fire();
    alter table parent enable always trigger always;
    create materialized view totals as select count(*) from parent;
    insert into parts default values; insert into parent values (7); insert into child (note) values ('a'); select nextval('numbers')`);
  const stores = new Stores();
  stores.add('db', store);
  const dump = () =>
    rows(
      `select array(select t from parts t), array(select t from parent t order by id), array(select t from child t), array(select t from fired t)`,
    );
  const [before, saved] = [await dump(), await stores.read()];
  await rows('truncate parts, parent restart identity; alter sequence numbers restart');
  await stores.read();
  await stores.restore(saved);
  expect(await dump()).toEqual(before);
  expect(await rows(`select nextval('parts_id_seq'), nextval('parent_id_seq'), nextval('numbers')`)).toEqual([
    ['2', '8', '2'],
  ]);
  expect(stores.uncompared).toEqual(['materialized view totals']);
  expect(stores.resolve({ text: '', shape: 'select * from parts', reads: [], writes: [] }).reads).toEqual([
    'parts_all',
  ]);
});

it('restores materialized views, each after those that it selects from', async () => {
  const { rows, store } = await connect();
  await rows(`create table votes (id int); create view counted as select 0::bigint as n;
    create materialized view doubled as select 2 * n as n from counted;
    create materialized view "Tally" as select count(*) as n from votes;
    create or replace view counted as select n from "Tally"`);
  const stores = new Stores();
  stores.add('db', store);
  const saved = await stores.read();
  await rows(
    'insert into votes values (1); refresh materialized view "Tally"; refresh materialized view doubled',
  );
  await stores.read();
  await stores.restore(saved);
  expect(await rows('select * from "Tally", doubled')).toEqual([['0', '0']]);
});
