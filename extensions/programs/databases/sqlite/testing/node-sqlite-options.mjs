import { mkdirSync, readdirSync } from 'node:fs';
import { DatabaseSync, backup } from 'node:sqlite';
import { pathToFileURL } from 'node:url';
import { outcomeOf, outcomesOf } from './outcomes.mjs';

const opened = (options = {}) => new DatabaseSync(':memory:', options);
const db = opened();
db.exec('create table t (a); insert into t values (1), (2)');
const row = (database, sql, ...values) => Object.values(database.prepare(sql).get(...values));
/** Returns the message of the error that each call throws, or else its result. */
const each = (...calls) => calls.map(outcomeOf).map((outcome) => outcome?.message ?? outcome);
const step = (sum, value) => sum + value;

/** The outcomes of the options and limits of `node:sqlite`, which must be the same as in Node itself. */
export const outcomes = await outcomesOf({
  'options of a database': () =>
    each(
      () => opened({ timeout: 1.5 }),
      () => row(opened({ timeout: 7 }), 'pragma busy_timeout'),
      () => [opened({ open: false }).isOpen, opened({ open: true }).isOpen],
      () => opened({ readOnly: true }).exec('create table t (a)'),
      () =>
        opened({ readBigInts: true, returnArrays: true, allowUnknownNamedParameters: true })
          .prepare('select 1')
          .get({ a: 1 }),
      () => opened({ allowBareNamedParameters: false }).prepare('select :a').get({ a: 1 }),
      ...[{}, { defensive: false }].map(
        (options) => () => opened(options).exec('pragma writable_schema = on; delete from sqlite_schema'),
      ),
    ),
  paths: () =>
    each(
      ...[':memory:', Buffer.from('bytes.db'), pathToFileURL('url.db'), 'a\0', `${'x/'.repeat(300)}a`].map(
        (path) => () => new DatabaseSync(path).location()?.split('/').at(-1),
      ),
    ),
  'wrong functions': () =>
    each(
      () => db.function('f', 1),
      () => (db.function('big', () => 2n ** 64n), row(db, 'select big()')),
      () => db.aggregate('f', { step }),
      () => db.aggregate('f', { start: 0 }),
      () => outcomeOf(() => db.function('f'.repeat(300), step)).code,
      () => (db.aggregate('plain', { start: 0, step }), row(db, 'select plain(a) over () from t')),
    ),
  'options of a function': () =>
    [{}, { useBigIntArguments: true, deterministic: true }, { directOnly: true, varargs: true }].map(
      (options) => {
        const own = opened();
        own.function('f', options, (value) => typeof value);
        own.exec('create table t (a); create view v as select f(1)');
        return each(
          () => row(own, 'select * from v'),
          () => row(own, 'select f(1, 2)'),
          () => own.exec('create index i on t (f(a))'),
        );
      },
    ),
  'arguments and results of functions': () => {
    db.function('list', { varargs: true }, (...values) => values.join('|') || undefined);
    db.aggregate('add_up', { start: 10, step });
    return [
      row(db, "select list(1, 1.5, 'é', x'0102', null), list()"),
      db.prepare('select add_up(a) n from t group by a').all(),
    ];
  },
  'the limits of integers': () =>
    each(
      ...[-(2n ** 63n) - 1n, -(2n ** 63n), 2n ** 63n - 1n, 2n ** 63n].map(
        (value) => () => row(db, "select ? || ''", value),
      ),
    ),
  'positional and named parameters': () => [
    row(db, 'select ?', null),
    row(db, 'select ?', Uint8Array.of(1)),
    row(db, 'select ? x, :a, ?3, :b', { b: 4, a: 2 }, 1, 3),
  ],
  'an iterator to its end': () => [...db.prepare('select a from t').iterate()],
  'an iterator that fails or is left': () => {
    db.exec('create table u as select 1');
    for (const _ of db.prepare('select * from u').iterate()) break;
    return each(
      () => db.exec('drop table u'),
      () => [...db.prepare("select json('{')").iterate()],
    );
  },
  'a cache of two statements': () => {
    const sql = db.createTagStore(2);
    return [
      () => sql.get`select 1`,
      () => sql.get`select 1`,
      () => sql.get`select 2`,
      () => sql.get`select 3`,
    ].map((call) => (call(), sql.size));
  },
  'a copy that is changed': () => {
    const copy = opened();
    copy.deserialize(db.serialize());
    copy.exec('insert into t values (3); -- nothing more');
    return row(copy, 'select sum(a) from t');
  },
  'the progress of a backup': async () => {
    const source = opened();
    source.exec('create table a (x); create table b (x); create table c (x); create table d (x)');
    const steps = [];
    for (const rate of [2, -1])
      steps.push(
        await backup(source, 'steps.db', {
          rate,
          progress: ({ remainingPages }) => steps.push(remainingPages),
        }),
      );
    return steps;
  },
  'more than the initial memory': () => row(db, 'select ?', 'x'.repeat(9e6))[0].length,
  'locks of a rollback journal': () => {
    const [one, other] = [new DatabaseSync('locks.db'), new DatabaseSync('locks.db')];
    one.exec('pragma synchronous = off; create table t (a); begin; insert into t values (1)');
    const count = () => row(other, 'select count(*) from t');
    return each(
      count,
      () => other.exec('delete from t'),
      () => one.exec('commit; begin exclusive'),
      count,
      () => one.close(),
      count,
    );
  },
  'temporary and truncated files': () => {
    mkdirSync('own');
    const before = readdirSync('/').length;
    const file = new DatabaseSync('own/a.db');
    file.exec(
      'pragma temp_store = file; pragma temp.cache_size = 1; create temp table big as select zeroblob(200000); create table t as select * from big; drop table t; vacuum',
    );
    return [row(file, 'pragma page_count'), readdirSync('own'), readdirSync('/').length - before];
  },
  'the clock and random numbers': () => {
    const [seconds, local, bytes] = row(
      db,
      "select unixepoch(), datetime(1e9, 'unixepoch', 'localtime'), randomblob(32)",
    );
    return [Math.abs(seconds - Date.now() / 1000) < 60, new Date(local).getTime(), new Set(bytes).size > 1];
  },
});
