import { existsSync } from 'node:fs';
import { DatabaseSync, StatementSync, backup } from 'node:sqlite';
import { outcomeOf, outcomesOf } from './outcomes.mjs';

const db = new DatabaseSync(':memory:');
db.exec('create table items (id integer primary key, name text unique, price real, image blob)');
const insert = db.prepare('insert into items (name, price, image) values (?, ?, ?)');
const select = (sql, ...values) => db.prepare(sql).all(...values);
const opened = (...options) => new DatabaseSync(':memory:', ...options);

const CALLS = {
  'a new row': () => insert.run('lamp', 1.5, new Uint8Array([1, 2])),
  'a row that breaks a rule': () => insert.run('lamp', 2, null),
  'a boolean': () => insert.run('chair', true, null),
  'named parameters': () => db.prepare('insert into items (name) values ($name)').run({ name: 'desk' }),
  'named parameters with their mark': () =>
    db.prepare('insert into items (name) values ($name)').run({ $name: 'bed' }),
  'an unknown parameter': () => db.prepare('select $a').get({ b: 1 }),
  'an unknown parameter that is allowed': () => {
    const statement = db.prepare('select $a as a');
    statement.setAllowUnknownNamedParameters(true);
    return statement.get({ a: 1, b: 1 });
  },
  'only parameters with their mark': () => {
    const statement = db.prepare('select $a as a');
    statement.setAllowBareNamedParameters(false);
    return statement.get({ a: 1 });
  },
  'all rows': () => select('select * from items'),
  'one row': () => db.prepare('select * from items').get(),
  'no row': () => db.prepare('select * from items where id = 99').get(),
  'row by row': () => {
    const rows = db.prepare('select id from items order by id').iterate();
    return [rows.next(), rows.next(), rows.return(), rows.next()];
  },
  'two readers of one statement': () => {
    const statement = db.prepare('select id from items');
    const rows = statement.iterate();
    rows.next();
    statement.get();
    return rows.next();
  },
  'a number that is too large': () => select('select 9007199254740993 as n'),
  'a large number': () => {
    const statement = db.prepare('select 9007199254740993 as n');
    statement.setReadBigInts(true);
    return statement.get();
  },
  'rows as lists': () => {
    const statement = db.prepare('select id, name from items order by id');
    statement.setReturnArrays(true);
    return statement.all();
  },
  columns: () => db.prepare('select id, name as title, 1 as one from items').columns(),
  'the types of values': () => select('select typeof(?) as a, typeof(?) as b, typeof(?) as c', 1, 1n, 'x'),
  'a text with other letters': () => select('select ? as text, length(?) as length', 'ä€😀', 'ä€😀'),
  'too many values': () => select('select ?', 1, 2),
  'too few values': () => select('select ? as a, ? as b', 1),
  'a value of another type': () => select('select ?', Symbol('x')),
  'a number of more than 64 bits': () => select('select ?', 2n ** 64n),
  'a wrong statement': () => db.prepare('selec'),
  'no statement': () => db.prepare(' -- nothing'),
  'a statement that is no text': () => db.prepare(5),
  'a missing table': () => db.exec('insert into chairs values (1)'),
  'a text in double quotes': () => select('select "abc"'),
  'double quotes that are allowed': () =>
    opened({ enableDoubleQuotedStringLiterals: true }).prepare('select "abc" as a').get(),
  'the text of a statement': () => {
    const statement = db.prepare('select :a as a');
    statement.get({ a: 5 });
    return [statement.sourceSQL, statement.expandedSQL];
  },
  'a function': () => {
    db.function('twice', (value) => value * 2);
    return select('select twice(21) as n');
  },
  'a function that throws': () => {
    db.function('fail', () => {
      throw new RangeError('as it likes');
    });
    return select('select fail()');
  },
  'a function with a wrong result': () => {
    db.function('odd', () => ({}));
    return select('select odd()');
  },
  'an asynchronous function': () => {
    db.function('later', async () => 1);
    return select('select later()');
  },
  'a function of any number of values': () => {
    db.function('count_all', { varargs: true }, (...values) => values.length);
    return select('select count_all(1, 2, 3) as n');
  },
  'a sum': () => {
    db.aggregate('add_up', { start: 0, step: (sum, value) => sum + value });
    return select('select add_up(id) as n from items');
  },
  'sums of windows': () => {
    const step = (sum, value) => sum + value;
    const inverse = (sum, value) => sum - value;
    db.aggregate('slide', { start: () => 0, step, inverse, result: (sum) => 10 * sum });
    const over = 'over (order by id rows between 1 preceding and current row)';
    return select(`select id, slide(id) ${over} as n from items`);
  },
  'a foreign key': () => {
    db.exec('create table sales (item integer references items (id))');
    db.exec('insert into sales values (99)');
  },
  'foreign keys that are not checked': () =>
    opened({ enableForeignKeyConstraints: false }).prepare('pragma foreign_keys').get(),
  'a transaction': () => {
    const before = db.isTransaction;
    db.exec('begin');
    const during = db.isTransaction;
    db.exec('rollback');
    return [before, during, db.isTransaction];
  },
  'a copy in memory': () => {
    const copy = opened();
    copy.deserialize(db.serialize());
    return copy.prepare('select count(*) as n from items').get();
  },
  'statements by their text': () => {
    const sql = db.createTagStore();
    return [
      sql.get`select name from items where id = ${1}`,
      sql.all`select 1 as one`,
      sql.size,
      sql.capacity,
    ];
  },
  'a database that is closed': () => {
    const closed = opened();
    const statement = closed.prepare('select 1');
    closed.close();
    return [closed.isOpen, outcomeOf(() => statement.get()), outcomeOf(() => closed.exec('select 1'))];
  },
  'a database that is opened twice': () => opened().open(),
  'a folder that is missing': () => new DatabaseSync('/no/such/folder/x.db'),
  'no path': () => new DatabaseSync(),
  'a statement without a database': () => new StatementSync(),
  'a copy of a file': async () => {
    const file = new DatabaseSync('first.db');
    file.exec('create table if not exists t (a); delete from t; insert into t values (7)');
    const pages = await backup(file, 'second.db');
    return [pages, new DatabaseSync('second.db').prepare('select a from t').get()];
  },
  'the log of a database that is closed': () => {
    const closed = new DatabaseSync('closed.db');
    closed.exec('pragma journal_mode = wal; create table if not exists t (a)');
    const insert = closed.prepare('insert into t values (1)');
    insert.run();
    const before = existsSync('closed.db-wal');
    closed.close();
    return [before, existsSync('closed.db-wal'), outcomeOf(() => insert.expandedSQL)];
  },
  'a write-ahead log': () => {
    const [one, other] = [new DatabaseSync('log.db'), new DatabaseSync('log.db')];
    one.exec('pragma journal_mode = wal; create table if not exists t (a); delete from t');
    one.exec('begin immediate; insert into t values (1)');
    const count = () => other.prepare('select count(*) as n from t').get().n;
    const during = count();
    const second = outcomeOf(() => other.exec('insert into t values (2)'));
    one.exec('commit');
    return [during, second, count()];
  },
};

/**
 * The outcomes of `node:sqlite` calls, by name. They must be the same in a simulated program as in Node
 * itself.
 */
export const outcomes = await outcomesOf(CALLS);
