import pg from 'pg';
import { sessionSteps } from '../../shared/testing/session-steps.mjs';

const SCHEMA = `
  create table accounts (id int primary key, balance int check (balance >= 0));
  insert into accounts values (1, 10), (2, 10);
  create table orders (id serial primary key, name text unique);
  create unlogged table jobs (name text)`;

const TABLES = `select ${['accounts', 'orders', 'jobs'].map((table) => `(select json_agg(t order by t) from ${table} t) as ${table}`).join(', ')}`;

let url;
let admin = null;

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

async function stateOf({ processID }) {
  const [row] = await query(
    `select cardinality(pg_blocking_pids(pid)) as blockers from pg_stat_activity where pid = ${processID}`,
  );
  if (row === undefined) return 'ended';
  return row.blockers > 0 ? 'blocked' : 'running';
}

const sessions = sessionSteps({
  open: () => open({ options: '-c deadlock_timeout=1h' }),
  outcomeOf,
  stateOf,
  lockTimeout: (mayWait) => `set lock_timeout = ${mayWait ? 0 : 5}`,
});

export const { step } = sessions;

/** Drops and recreates the tables. */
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
  admin?.connection.stream.destroy();
  admin = null;
  sessions.forget();
}

/** Disconnects all sessions, and returns the rows of all tables. */
export async function end() {
  await sessions.disconnectAll();
  return query(TABLES);
}
