import { setTimeout as sleep } from 'node:timers/promises';
import mysql from 'mysql2/promise';

/** A test program whose exports perform client operations on a bank database. */

const uri = 'mysql://bank:secret@db/bank';

async function session(options = {}) {
  const connection = await mysql.createConnection({ uri, ...options });
  connection.on('error', () => {});
  return connection;
}

/** Executes a statement. Returns its rows or error code, and its duration in whole seconds. */
async function timed(connection, statement) {
  const start = Date.now();
  const outcome = await connection.query(statement).then(
    ([rows]) => (Array.isArray(rows) ? rows : 'done'),
    (error) => error.code ?? error.errno ?? 'closed',
  );
  return [outcome, Math.round((Date.now() - start) / 1000)];
}

const take = (id) => `update accounts set balance = balance - 1 where id = ${id}`;

let kept = null;

/** Executes a statement in a session that stays open between calls. */
export async function ask(statement) {
  kept ??= await session();
  const [outcome] = await timed(kept, statement);
  if (typeof outcome === 'string' && !/^(ER_|done)/.test(outcome)) kept = null;
  return outcome;
}

/** Executes statements in a new session of the given user, and returns their outcomes. */
export async function as(user, ...statements) {
  const connection = await session({ uri: uri.replace('//bank', `//${user}`) });
  const outcomes = [];
  for (const statement of statements) outcomes.push((await timed(connection, statement))[0]);
  return outcomes;
}

export async function numbers() {
  const connection = await session();
  const all = `select cast(now(6) as char) time, rand() luck, uuid() id, uuid_short() + 0e0 short, hex(random_bytes(8)) bytes,
    connection_id() connection, @@datadir folder, @@hostname host`;
  const [[first]] = await connection.query(all);
  await connection.changeUser({ user: 'other', database: 'bank' });
  const [[second]] = await connection.execute(all);
  await connection.reset();
  const [[third]] = await connection.query(all);
  return [first, second, third];
}

export async function waits() {
  const [ann, bob] = [await session(), await session()];
  await ann.query('begin');
  await ann.query(take(1));
  const tooLong = await timed(bob, take(1));
  const slept = await timed(bob, 'select sleep(7) slept');
  const limited = await timed(bob, `set statement max_statement_time = 2 for ${take(1)}`);
  const freed = timed(bob, take(1));
  await sleep(3000);
  await ann.query('commit');
  return { tooLong, slept, limited, freed: await freed };
}

export async function deadlock() {
  const [ann, bob] = [await session(), await session()];
  for (const [at, connection] of [ann, bob].entries()) {
    await connection.query('begin');
    await connection.query(take(at + 1));
  }
  const first = timed(ann, take(2));
  await sleep(1000);
  return Promise.all([first, timed(bob, take(1))]);
}

export async function leave() {
  const [ann, bob] = [await session(), await session()];
  await ann.query("select get_lock('ledger', 0)");
  const got = timed(bob, "select get_lock('ledger', 60) got");
  await sleep(2000);
  ann.destroy();
  return got;
}

export async function encrypted() {
  const connection = await session({ ssl: {}, compress: true });
  const [[{ size }]] = await connection.execute('select length(?) size', ['x'.repeat(300_000)]);
  const [[{ text }]] = await connection.query("select repeat('y', 500000) text");
  return [connection.connection.stream.encrypted, size, text.length];
}

const pool = mysql.createPool({ uri, connectionLimit: 4 });

/**
 * Transfers money between two random accounts. Without `locks`, it may write a balance based on a stale read.
 */
export async function transfer(locks) {
  const connection = await pool.getConnection();
  try {
    await connection.query('begin');
    const [accounts] = await connection.query('select id from accounts order by rand() limit 2');
    for (const [at, { id }] of accounts.entries()) {
      const read = `select balance from accounts where id = ${id} ${locks ? 'for update' : ''}`;
      const [[{ balance }]] = await connection.query(read);
      await connection.execute('update accounts set balance = ? where id = ?', [balance + 1 - 2 * at, id]);
    }
    const [made] = await connection.query(
      "insert into transfers (luck, note) values (rand(), repeat('n', 3000)) returning id, token, luck, made",
    );
    await connection.query('commit');
    connection.release();
    return made;
  } catch (error) {
    connection.destroy();
    return error.code;
  }
}
