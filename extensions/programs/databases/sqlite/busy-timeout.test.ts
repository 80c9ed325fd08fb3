import { expect, it } from 'vitest';
import { temporaryProject } from '../../../../platform/testing/temporary-project.ts';
import { logsOfCode } from '../../node/testing/in-program.ts';
import { program } from '../../runtime/program.ts';
import { simulate } from '../../script/simulate.ts';

const OPEN = `
  const open = (timeout) => new (require('node:sqlite').DatabaseSync)('a.db', { timeout });
  const attempt = (db, sql) => { try { db.exec(sql); return 'done'; } catch (error) { return error.message; } };`;

/** Lets `ann` run some statements, and returns the result of a write by `bob` on the same machine. */
async function writeAfter(sql: string, mode: string, timeout: number): Promise<unknown> {
  const code = `${OPEN} let db; exports.run = (sql) => attempt((db ??= open(${timeout})), sql);`;
  const cwd = temporaryProject({ 'package.json': {}, 'app.js': code });
  let result: unknown;
  await simulate(1, async (world) => {
    for (const name of ['ann', 'bob'])
      await world.start(name, program('node app.js', { cwd, machine: 'host' }));
    await world.call('ann', 'run', `pragma journal_mode = ${mode}; create table t (a); ${sql}`);
    result = await world.call('bob', 'run', 'insert into t values (1)');
  });
  return result;
}

it.each(['wal', 'delete'])('refuses to wait for the lock of another program in the mode %s', async (mode) => {
  await expect(writeAfter('begin immediate', mode, 5000)).rejects.toThrow(/busy timeout .* ann holds/);
});

it.each(['wal', 'delete'])('fails at once without a timeout in the mode %s', async (mode) => {
  expect(await writeAfter('begin immediate', mode, 0)).toBe('database is locked');
});

it.each(['wal', 'delete'])('writes after a synchronous transaction in the mode %s', async (mode) => {
  expect(await writeAfter('begin immediate; insert into t values (2); commit', mode, 5000)).toBe('done');
});

it('waits for the whole timeout if the program itself holds the lock', async () => {
  const code = `${OPEN}
    open(0).exec('begin immediate');
    const [db, start] = [open(300), Date.now()];
    console.log(attempt(db, 'begin immediate'), Math.floor((Date.now() - start) / 100));`;
  expect(await logsOfCode(code)).toEqual(['database is locked 3']);
});

it('reads a database that may not be written', async () => {
  const code = `${OPEN}
    open(0).exec('create table t (a)');
    require('fs').chmodSync('a.db', 0o400);
    console.log(attempt(open(0), 'select * from t'), attempt(open(0), 'insert into t values (1)'));`;
  expect(await logsOfCode(code)).toEqual(['done attempt to write a readonly database']);
});
