import { setTimeout as sleep } from 'node:timers/promises';
import pg from 'pg';

/*
 * Executes the steps of a script in several sessions, against a real server or a simulated node. The result must not depend on
 * timing, so each step ends only when all sessions are idle or blocked, and at most one session is ever blocked.
 */

const SCHEMA = `
  create table accounts (id int primary key, balance int check (balance >= 0));
  insert into accounts values (1, 10), (2, 10);
  create table orders (id serial primary key, name text unique);
  create unlogged table jobs (name text)`;

const TABLES = `select ${['accounts', 'orders', 'jobs'].map((table) => `(select json_agg(t order by t) from ${table} t) as ${table}`).join(', ')}`;

let url;
let admin = null;
let sessions = new Map();
/** The session whose statement is unfinished. Its client may have disconnected. */
let blocked = null;

async function open(settings = {}) {
  const client = new pg.Client({ connectionString: url, ...settings }).on('error', () => {});
  await client.connect();
  return client;
}

async function query(sql) {
  admin ??= await open();
  return (await admin.query(sql)).rows;
}

async function outcomeOf(client, sql) {
  const outcome = await client.query(sql).then(
    ({ command, rowCount, rows }) => ({ command, rowCount, rows }),
    ({ code }) => code ?? 'disconnected',
  );
  // An error arrives before its transaction's locks are released.
  await client.query('').catch(() => {});
  return outcome;
}

/** Waits until a session has finished, or is blocked. Returns whether it has finished. */
async function settle(session) {
  for (;;) {
    if (!session.isDisconnected && session.outcome !== undefined) return true;
    const [row] = await query(
      `select cardinality(pg_blocking_pids(pid)) as blockers from pg_stat_activity where pid = ${session.pid}`,
    );
    if (row === undefined || row.blockers > 0) return row === undefined;
    await sleep(2);
  }
}

async function execute(name, sql) {
  if (!sessions.has(name)) {
    const client = await open({ options: '-c deadlock_timeout=1h' });
    sessions.set(name, { client, pid: client.processID });
  }
  const session = sessions.get(name);
  if (session === blocked) return 'busy';
  await outcomeOf(session.client, `set lock_timeout = ${blocked === null ? 0 : 5}`);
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
  url = address;
  await query(`drop schema public cascade; create schema public; ${SCHEMA}`);
}

/** Makes the server write its log, so that a crash does not depend on its background writer. */
export async function beforeCrash() {
  await query('comment on schema public is null; create table flushed (); drop table flushed');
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
  return query(TABLES);
}
