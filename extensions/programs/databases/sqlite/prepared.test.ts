import { expect, it, vi } from 'vitest';
import { program } from '../../runtime/current.ts';
import { simulate } from '../../script/simulate.ts';
import type { StatementAction } from '../shared/statement-action.ts';
import { Connection, nameOfCode } from './connection.ts';
import { StatementSync } from './node-sqlite-statement.ts';
import { sqliteTapOf } from './sqlite-tap.ts';

it('traces each statement with its first rows, its changes or its error, and none of its file operations', () =>
  simulate(1, () => {
    const connection = new Connection('a.db', 6, ({ code }) => new Error(nameOfCode(code)));
    const results: string[] = [];
    vi.spyOn(program().files.disk, 'trace').mockImplementation((action) =>
      results.push((action().did as StatementAction).result),
    );
    const run = (sql: string, ...values: unknown[]) =>
      new StatementSync(connection, sql, { readBigInts: true }).all(...values);
    run('create table t (a unique) -- to update');
    run('insert into t values (1), (2), (3), (?)', 4n);
    run('select a from t');
    run('  delete from t where a = 1');
    run("select 'a', x'00'");
    expect(() => run('update t set a = 1')).toThrow('SQLITE_CONSTRAINT_UNIQUE');
    expect(results).toEqual([
      'create table t (a unique) -- to update',
      '4 rows, insert into t values (1), (2), (3), (4)',
      '4 rows: 1; 2; 3; …',
      '1 row,   delete from t where a = 1',
      '1 row: "a","…"',
      'the error "SQLITE_CONSTRAINT_UNIQUE"',
    ]);
  }));

it('reports only to a tap that observes SQLite', () => {
  const tap = { sqliteOpened: vi.fn() };
  expect([null, {}, tap].map(sqliteTapOf)).toEqual([null, null, tap]);
});

it('ends an iterator for good, without disturbing a later one, and refuses a closed statement', () =>
  simulate(1, () => {
    const statement = new StatementSync(new Connection(':memory:', 6, Error), 'values (1), (2)', {
      returnArrays: true,
    });
    const [stale, rows] = [statement.iterate(), statement.iterate()];
    rows.next();
    stale.return?.();
    expect([...rows]).toEqual([[2]]);
    expect(rows.next().done).toBe(true);
    statement.close();
    expect(() => statement.get()).toThrow('statement has been finalized');
  }));
