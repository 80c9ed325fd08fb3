import { setTimeout as sleep } from 'node:timers/promises';
import mysql from 'mysql2/promise';

/*
 * Executes the steps of a script in several sessions. Each step ends only when all sessions are idle or blocked, and at most one
 * session is ever blocked.
 */

const SCHEMA = `
  drop table if exists accounts, orders, jobs, flushed;
  create table accounts (id int primary key, balance int check (balance >= 0));
  insert into accounts values (1, 10), (2, 10);
  create table orders (id int auto_increment primary key, name varchar(9) unique);
  create table jobs (name varchar(9)) engine = memory;
  create table flushed (n int)`;

let uri;
let admin = null;
let sessions = new Map();
/** The session whose statement is unfinished. Its client may have disconnected. */
let blocked = null;

async function open() {
  return (await mysql.createConnection({ uri, multipleStatements: true })).on('error', () => {});
}

async function query(sql) {
  admin ??= await open();
  return (await admin.query(sql))[0];
}

function outcomeOf(client, sql) {
  const plain = (result) => (Array.isArray(result) ? result.map(plain) : (result.affectedRows ?? result));
  return client.query(sql).then(
    ([result]) => plain(result),
    ({ errno }) => errno ?? 'disconnected',
  );
}

/** Waits until a session has finished, or is blocked. Returns whether it has finished. */
async function settle(session) {
  const { threadId } = session.client;
  for (;;) {
    if (!session.isDisconnected && session.outcome !== undefined) return true;
    // Unlike information_schema.innodb_trx, this is not cached.
    const [{ Status: status }] = await query('show engine innodb status');
    const waits = new RegExp(`LOCK WAIT .*\\nMariaDB thread id ${threadId},`);
    if (waits.test(status.split('\nTRANSACTIONS\n')[1])) return false;
    const rows = await query(`select 1 from information_schema.processlist where id = ${threadId}`);
    if (rows.length === 0 && !status.includes(`thread id ${threadId},`)) return true;
    await sleep(2);
  }
}

async function execute(name, sql) {
  if (!sessions.has(name)) sessions.set(name, { client: await open() });
  const session = sessions.get(name);
  if (session === blocked) return 'busy';
  await outcomeOf(session.client, `set innodb_lock_wait_timeout = ${blocked === null ? 3600 : 0}`);
  session.outcome = undefined;
  const done = outcomeOf(session.client, sql).then((outcome) => (session.outcome = outcome));
  if (blocked !== null || (await settle(session))) return done;
  blocked = session;
  return 'blocked';
}

async function disconnect(name) {
  const session = sessions.get(name);
  if (session === undefined) return 'not connected';
  sessions.delete(name);
  session.isDisconnected = true;
  session.client.connection.stream.destroy();
  // A server that ends the statement gets the time to do so.
  if (session === blocked) await sleep(50);
  return (await settle(session)) ? 'ended' : 'still blocked';
}

/** One step: `sql` is null for a disconnect. Returns its outcome, and that of a blocked statement that it has released. */
export async function step(name, sql) {
  const outcome = await (sql === null ? disconnect(name) : execute(name, sql));
  if (blocked === null || !(await settle(blocked))) return [outcome];
  const released = blocked.isDisconnected ? 'ended' : blocked.outcome;
  blocked = null;
  return [outcome, released];
}

/** Creates the tables anew. */
export async function begin(address) {
  uri = address;
  await query(SCHEMA);
}

/** Makes the server write its log, so that a crash does not depend on its background work. */
export async function beforeCrash() {
  await query('insert into flushed values (1)');
}

/** Forgets all connections. */
export function afterCrash() {
  for (const client of [admin, ...Array.from(sessions.values(), (each) => each.client)])
    client?.connection.stream.destroy();
  [admin, sessions, blocked] = [null, new Map(), null];
}

/** Disconnects all sessions, and returns the rows of all tables. */
export async function end() {
  for (const name of [...sessions.keys()]) await step(name, null);
  return query('select * from accounts order by id; select * from orders order by id; select * from jobs');
}
