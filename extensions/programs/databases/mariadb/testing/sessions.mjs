import mysql from 'mysql2/promise';
// The test copies this module from shared/testing.
import { sessionSteps } from './session-steps.mjs';

const SCHEMA = `
  drop table if exists accounts, orders, jobs, flushed;
  create table accounts (id int primary key, balance int check (balance >= 0));
  insert into accounts values (1, 10), (2, 10);
  create table orders (id int auto_increment primary key, name varchar(9) unique);
  create table jobs (name varchar(9)) engine = memory;
  create table flushed (n int)`;

/** The default of MariaDB's `connect_timeout`. */
const SERVER_CONNECT_TIMEOUT_MS = 10_000;

let uri;
let admin = null;

/**
 * Connects a session. The simulated network loses packets, which now and then delays a login until the server gives up.
 * Only such a login is repeated: if the server closes a connection earlier, the test fails.
 */
async function open() {
  const startedAt = performance.now();
  try {
    const connection = await mysql.createConnection({
      uri,
      multipleStatements: true,
      connectTimeout: 300_000,
    });
    return connection.on('error', () => {});
  } catch (error) {
    const hasTimedOut = performance.now() - startedAt >= SERVER_CONNECT_TIMEOUT_MS;
    if (error.code === 'PROTOCOL_CONNECTION_LOST' && hasTimedOut) return open();
    throw error;
  }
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

async function stateOf({ threadId }) {
  // Unlike information_schema.innodb_trx, this is not cached.
  const [{ Status: status }] = await query('show engine innodb status');
  const waits = new RegExp(`LOCK WAIT .*\\nMariaDB thread id ${threadId},`);
  if (waits.test(status.split('\nTRANSACTIONS\n')[1])) return 'blocked';
  const rows = await query(`select 1 from information_schema.processlist where id = ${threadId}`);
  return rows.length === 0 && !status.includes(`thread id ${threadId},`) ? 'ended' : 'running';
}

const sessions = sessionSteps({
  open,
  outcomeOf,
  stateOf,
  lockTimeout: (mayWait) => `set innodb_lock_wait_timeout = ${mayWait ? 3600 : 0}`,
});

export const { step } = sessions;

/** Drops and recreates the tables. */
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
  admin?.connection.stream.destroy();
  admin = null;
  sessions.forget();
}

/** Disconnects all sessions, and returns the rows of all tables. */
export async function end() {
  await sessions.disconnectAll();
  return query('select * from accounts order by id; select * from orders order by id; select * from jobs');
}
