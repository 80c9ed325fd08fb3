import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { temporaryProject } from '../../../../platform/testing/temporary-project.ts';
import { logsOf } from '../../testing/logs-of.ts';

const fixture = (name: string): string => readFileSync(join(import.meta.dirname, 'testing', name), 'utf8');

async function outcomesOf(code: string): Promise<unknown> {
  const folder = temporaryProject({
    'node_modules/better-sqlite3/index.js': fixture('better-sqlite3-wrapper.cjs'),
    'node_modules/better-sqlite3/better_sqlite3.node': '',
    'outcomes.mjs': fixture('outcomes.mjs'),
    'app.mjs': `${code}\nfor (const entry of Object.entries(outcomes)) console.log(JSON.stringify(entry));`,
  });
  return Object.fromEntries(
    (await logsOf(join(folder, 'app.mjs'))).map((line) => JSON.parse(line) as [string, unknown]),
  );
}

it('gives the recorded results of the native addon', async () => {
  expect(await outcomesOf(fixture('use-better-sqlite3.mjs'))).toEqual(
    JSON.parse(fixture('better-sqlite3.json')),
  );
});

it("has the modes of the package's manual", async () => {
  const outcomes = await outcomesOf(`
    import Database from 'better-sqlite3';
    import { outcomeOf, outcomesOf } from './outcomes.mjs';
    const db = new Database('file:a.db');
    db.exec('create table t (a); insert into t values (1), (2)');
    const row = (sql, ...values) => db.prepare(sql).raw().get(...values);
    const editSchema = () => db.exec('pragma writable_schema = on; delete from sqlite_schema where 0');
    const outcomes = await outcomesOf({
      literalName: () => new Database('a.db', { fileMustExist: true }),
      readOnly: () => new Database('file:a.db', { readonly: true }).exec('delete from t'),
      noChange: () => db.prepare('create table u (a)').run().changes,
      noRows: () => db.prepare('delete from u').pluck(),
      formats: () => [db.prepare('select 1 a').raw().pluck(false).get(), db.prepare('select 1 a').raw().raw(false).get()],
      values: () => row('select ?, @a, ?, ?', null, { __proto__: null, a: 1 }, Buffer.of(2), 'x'),
      tooFew: () => row('select @a, ?', { a: 1 }),
      endedIterator() {
        const rows = db.prepare('select 1').iterate();
        return [[...rows].length, rows.next().done];
      },
      defensive: editSchema,
      unsafe() {
        db.unsafeMode();
        for (const _ of db.prepare('select 1').iterate()) return [editSchema(), outcomeOf(() => db.close()).name];
      },
      integers() {
        db.function('asked', { safeIntegers: true }, (value) => typeof value);
        db.defaultSafeIntegers();
        db.function('inherited', (value) => typeof value);
        db.function('refused', { safeIntegers: false }, (value) => typeof value);
        db.aggregate('added', { start: 10n, step: (sum, value) => sum + value });
        return row('select asked(1), inherited(1), refused(1), added(a) from t');
      },
      tooBig: () => (db.function('big', () => 2n ** 64n), row('select big()')),
      closed: () => (db.exec('begin'), [db.inTransaction, (db.close(), db.close(), db.inTransaction)]),
    });`);
  expect(outcomes).toMatchObject({
    literalName: { code: 'SQLITE_CANTOPEN' },
    readOnly: { code: 'SQLITE_READONLY' },
    noChange: 0,
    noRows: { name: 'TypeError' },
    formats: [[1], { a: 1 }],
    values: [null, 1, 'Buffer 2', 'x'],
    tooFew: { name: 'RangeError' },
    endedIterator: [1, true],
    defensive: { code: 'SQLITE_ERROR' },
    unsafe: ['undefined', 'TypeError'],
    integers: ['bigint', 'bigint', 'number', '13n'],
    tooBig: { name: 'RangeError' },
    closed: [true, false],
  });
});

it('logs an iterator once, and keeps one that has ended apart from the next', async () => {
  const outcomes = await outcomesOf(`
    import Database from 'better-sqlite3';
    const logged = [];
    const statement = new Database(':memory:', { verbose: (text) => logged.push(text) }).prepare('values (1), (2)').pluck();
    const first = statement.iterate();
    const [rows, second] = [[...first], statement.iterate()];
    const outcomes = { rows: [rows, [...first], first.return().done, [...second]], logged: logged.length };`);
  expect(outcomes).toEqual({ rows: [[1, 2], [], true, [1, 2]], logged: 2 });
});

it('tells readers from writers, and checks values, names and copies', async () => {
  const outcomes = await outcomesOf(`
    import Database from 'better-sqlite3';
    import { outcomesOf } from './outcomes.mjs';
    const db = new Database(':memory:');
    db.exec('create table t (a); insert into t values (1), (2)');
    const row = (sql, ...values) => db.prepare(sql).raw().get(...values);
    const outcomes = await outcomesOf({
      kinds: () => ['select 1; /* open', 'delete from t', 'begin'].map((sql) => db.prepare(sql)).map((each) => [each.reader, each.readonly]),
      pragma: () => db.pragma('foreign_keys = on'),
      date: () => row('select ?', new Date(0)),
      nothing: () => row('select ?', undefined),
      longName: () => db.function('f'.repeat(300), () => 1),
      inPlace() {
        db.aggregate('list', { start: () => [], step: (all, value) => void all.push(value), result: String });
        return row('select list(a) from t');
      },
      afterFailedResult() {
        db.aggregate('small', { start: 0, step: (sum, a) => sum + a, result: (sum) => (sum > 5 ? JSON.parse('') : sum) });
        const small = db.prepare('select small(?)').pluck();
        return [9, 1, 1, 1].map((a) => { try { return small.get(a); } catch (error) { return error.name; } });
      },
      safeId: () => db.prepare('insert into t values (3)').safeIntegers().run().lastInsertRowid,
      readOnlyCopy: () => new Database(db.serialize(), { readonly: true }).exec('delete from t'),
      unsafeSchema() {
        db.unsafeMode(false);
        db.exec('pragma writable_schema = on; delete from sqlite_schema where 0');
      },
    });`);
  expect(outcomes).toMatchObject({
    kinds: [
      [true, true],
      [false, false],
      [false, true],
    ],
    pragma: 'undefined',
    date: { message: 'SQLite3 can only bind numbers, strings, bigints, buffers, and null' },
    nothing: [null],
    longName: { name: 'SqliteError' },
    inPlace: ['1,2'],
    afterFailedResult: ['SyntaxError', 1, 1, 1],
    safeId: '3n',
    readOnlyCopy: { code: 'SQLITE_READONLY' },
    unsafeSchema: { code: 'SQLITE_ERROR' },
  });
});
