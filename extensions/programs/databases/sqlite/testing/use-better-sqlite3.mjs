import Database from 'better-sqlite3';
import { outcomeOf, outcomesOf } from './outcomes.mjs';

const db = new Database(':memory:');
db.exec('create table items (id integer primary key, name text unique, price real, image blob)');
const insert = db.prepare('insert into items (name, price, image) values (?, ?, ?)');
const statement = (sql) => db.prepare(sql);
const one = (sql, ...values) => statement(sql).get(...values);

const CALLS = {
  'a new row': () => insert.run('lamp', 1.5, Buffer.from([1, 2])),
  'values in a list': () => insert.run(['chair', 2, new Uint8Array([3])]),
  'a row that breaks a rule': () => insert.run('lamp', 2, null),
  'named parameters': () => statement('insert into items (name) values ($name)').run({ name: 'desk' }),
  'named and other parameters': () =>
    statement('insert into items (name, price) values (@name, ?)').run({ name: 'bed' }, 7),
  'a missing name': () => statement('select @a').get({ b: 1 }),
  'missing names': () => statement('select @a').get(),
  'two objects': () => statement('select @a').get({ a: 1 }, { a: 2 }),
  'a date': () => one('select @a', new Date(0)),
  'too few values': () => one('select ?'),
  'too many values': () => one('select ?', 1, 2),
  'a boolean': () => one('select ?', true),
  'a number of more than 64 bits': () => one('select ?', 2n ** 64n),
  'all rows': () => statement('select * from items').all(),
  'no row': () => one('select * from items where id = 99'),
  'one column': () => statement('select id from items order by id').pluck().all(),
  'rows as lists': () => statement('select id, name from items order by id').raw().all(),
  'rows by their tables': () => statement('select items.id, 5 as five from items').expand().get(),
  'a large number': () => [
    one('select 9007199254740993 as n'),
    statement('select 1 as n').safeIntegers().get(),
  ],
  'a statement that returns nothing': () => one('create table nothing (a)'),
  'two statements': () => statement('select 1; select 2'),
  'a statement and a comment': () => one('select 1 as a; -- more\n /* nothing */ ;'),
  'no statement': () => statement(''),
  'a wrong statement': () => statement('selec'),
  'a statement that is no text': () => statement(5),
  columns: () => statement('select id, name as title from items').columns(),
  'bound values': () => {
    const bound = statement('select ? as a').bind(5);
    return [bound.get(), bound.get(), outcomeOf(() => bound.get(1)), outcomeOf(() => bound.bind(1))];
  },
  'row by row': () => [...statement('select id from items order by id').iterate()],
  'changes while rows are read': () => {
    for (const row of statement('select id from items').iterate()) insert.run(`new ${row.id}`, 1, null);
  },
  'a second reader': () => {
    const reader = statement('select id from items order by id');
    for (const row of reader.iterate())
      return [row, reader.busy, one('select 1 as one'), outcomeOf(() => reader.get())];
  },
  'a function': () => {
    db.function('twice', (value) => 2 * value);
    return one('select twice(21) as n');
  },
  'functions that fail': () => {
    db.function('fail', () => {
      throw new RangeError('as it likes');
    });
    db.function('odd', () => ({}));
    db.function('nested', () => statement('select 1'));
    return ['fail', 'odd', 'nested'].map((name) => outcomeOf(() => one(`select ${name}()`)));
  },
  'sums of windows': () => {
    const step = (sum, value) => sum + value;
    const inverse = (sum, value) => sum - value;
    db.aggregate('slide', { start: () => 0, step, inverse, result: (sum) => 10 * sum });
    const over = 'over (order by id rows between 1 preceding and current row)';
    return statement(`select id, slide(id) ${over} as n from items`).all();
  },
  'what it begins with': () =>
    ['foreign_keys', 'page_size', 'recursive_triggers', 'synchronous', 'auto_vacuum'].map((name) =>
      db.pragma(name, { simple: true }),
    ),
  transactions: () => {
    const add = db.transaction((name) => insert.run(name, db.inTransaction ? 1 : 0, null).changes);
    const fail = db.transaction(() => {
      add('within');
      throw new Error('back');
    });
    const outcome = outcomeOf(fail);
    return [
      add('one'),
      add.immediate('two'),
      outcome,
      db.inTransaction,
      one("select 1 from items where name = 'within'"),
    ];
  },
  'a copy in memory': () => new Database(db.serialize()).prepare('select count(*) as n from items').get(),
  'what is executed': () => {
    const texts = [];
    const logged = new Database(':memory:', { verbose: (text) => texts.push(text) });
    logged.exec('create table t (a); insert into t values (1)');
    logged.prepare('select * from t where a = ?').get(1);
    return texts;
  },
  'a database that is closed': () => {
    const closed = new Database(':memory:');
    const left = closed.prepare('select 1');
    closed.close();
    return [closed.open, outcomeOf(() => left.get())];
  },
  'files that are missing': () => [
    outcomeOf(() => new Database('no/such/folder/x.db')),
    outcomeOf(() => new Database('missing.db', { fileMustExist: true })),
  ],
  'a write-ahead log': () => {
    const [first, other] = [new Database('log.db'), new Database('log.db', { timeout: 10 })];
    first.pragma('journal_mode = WAL');
    first.exec('create table if not exists t (a); delete from t; begin immediate; insert into t values (1)');
    const count = () => other.prepare('select count(*) from t').pluck().get();
    const during = [count(), outcomeOf(() => other.exec('insert into t values (2)'))];
    first.exec('commit');
    return [...during, count(), first.pragma('synchronous', { simple: true })];
  },
  'a copy of a file': async () => {
    const progress = await db.backup('copy.db');
    return [progress, new Database('copy.db').prepare('select count(*) as n from items').get()];
  },
};

/**
 * The outcomes of better-sqlite3 calls, by name. They must be the same in a simulated program as with the
 * native addon.
 */
export const outcomes = await outcomesOf(CALLS);
