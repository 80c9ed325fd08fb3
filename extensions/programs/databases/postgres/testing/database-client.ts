import { Pool } from 'pg';

/** A test program that exercises a database's clock, locks and random numbers. */

const SETTINGS = { connectionString: 'postgres://client:secret@db/accounts' };
const pool = new Pool(SETTINGS);
pool.on('connect', (client) => client.on('error', () => {}));

interface Failure extends Error {
  readonly code: string;
  readonly detail?: string;
}

/** Returns `done`, or a description of the error with which the work fails. */
async function outcome(work: Promise<unknown>): Promise<string> {
  try {
    await work;
    return 'done';
  } catch (error) {
    const { code, message, detail = '' } = error as Failure;
    return `${code} ${message} ${detail}`.trim();
  }
}

/** Reads the values that differ between runs on a real server: times, random numbers and ids. */
export async function readNumbers(): Promise<unknown> {
  const client = await pool.connect();
  await client.query('create type mood as enum ()');
  const { rows } = await client.query(
    `select to_char(now(), 'YYYY-MM-DD HH24:MI') as time, now(), random(), gen_random_uuid(), txid_current()::text, 'mood'::regtype::oid, current_user as user`,
  );
  return rows[0];
}

/** Provokes a deadlock: two transactions update the same accounts in opposite orders. */
export async function deadlock(): Promise<unknown> {
  const [one, other] = [await pool.connect(), await pool.connect()];
  const take = (id: number): string => `update accounts set balance = balance - 1 where id = ${id}`;
  for (const client of [one, other]) await client.query('begin');
  await one.query(take(1));
  await other.query(take(2));
  const since = Date.now();
  const second = outcome(one.query(take(2)));
  await new Promise((resolve) => setTimeout(resolve, 500));
  const outcomes = [await outcome(other.query(take(1))), await second];
  return { outcomes, ms: Date.now() - since };
}

/**
 * Measures the server's sleeps and timeouts with `Date`, rounded to whole seconds because the network also
 * takes time.
 */
export async function timeouts(): Promise<unknown> {
  const [client, other] = [await pool.connect(), await pool.connect()];
  const timed = async (statement: string): Promise<unknown> => {
    const since = Date.now();
    const how = await outcome(client.query(statement));
    return [how, Math.floor((Date.now() - since) / 1000) * 1000];
  };
  const slept = await timed('select pg_sleep(10)');
  await client.query(`set statement_timeout = '3s'`);
  const stopped = await timed('select pg_sleep(10)');
  await client.query(`set statement_timeout = 0`);
  await client.query(`set lock_timeout = '2s'`);
  await other.query('begin');
  await other.query('lock accounts');
  const waited = await timed('select * from accounts');
  await other.query('rollback');
  return [slept, stopped, waited, await idle()];
}

/** Stays idle in a transaction, beyond the statement timeout, until the server ends the session. */
async function idle(): Promise<unknown> {
  const client = await pool.connect();
  await client.query(`set statement_timeout = '3s'`);
  await client.query(`set idle_in_transaction_session_timeout = '3s'`);
  await client.query('begin');
  await client.query('select * from accounts where id = $1 for update', [1]);
  const since = Date.now();
  const error = await new Promise<Error>((resolve) => client.on('error', resolve));
  return [error.message, Math.round((Date.now() - since) / 1000) * 1000];
}

/** Provokes a serialization failure: each of two transactions reads what the other changes. */
export async function serializable(): Promise<unknown> {
  const clients = [await pool.connect(), await pool.connect()];
  for (const client of clients) {
    await client.query('begin isolation level serializable');
    await client.query('select sum(balance) from accounts');
  }
  for (const [at, client] of clients.entries()) {
    await client.query('update accounts set balance = 0 where id = $1', [at + 1]);
  }
  return [
    await outcome(clients[0]?.query('commit') ?? Promise.reject(new Error('no client'))),
    await outcome(clients[1]?.query('commit') ?? Promise.reject(new Error('no client'))),
  ];
}

/** Makes eleven clients wait for a locked row. Returns the order in which they get it. */
async function queue(): Promise<unknown> {
  const owner = await pool.connect();
  await owner.query('begin');
  await owner.query('select * from accounts where id = 1 for update');
  const served: number[] = [];
  const clients = Array.from({ length: 11 }, async (_client, at) => {
    const client = await new Pool(SETTINGS).connect();
    const { rows } = await client.query<{ balance: number }>(
      'update accounts set balance = balance - 1 where id = 1 returning balance',
    );
    served[99 - (rows[0]?.balance ?? 0)] = at;
  });
  await new Promise((resolve) => setTimeout(resolve, 5000));
  const before = served.length;
  await owner.query('commit');
  await Promise.all(clients);
  return { before, served };
}

/** Runs all scenarios whose outcome depends on the order of sessions, and records when each ends. */
export async function compete(): Promise<unknown> {
  const seen = [];
  for (const work of [queue, serializable, timeouts, deadlock]) seen.push([await work(), Date.now()]);
  return seen;
}

/** Commits one update, then debits an account in a transaction that it leaves open. */
export async function beginTransfer(): Promise<void> {
  const client = await pool.connect();
  await client.query('update accounts set balance = 50 where id = 2');
  await client.query('begin');
  await client.query('update accounts set balance = 0 where id = 1');
}

/**
 * Inserts enough rows to extend a table. Returns the outcome, and the seconds that the insert and a following
 * read take.
 */
export async function fill(): Promise<unknown> {
  const client = await pool.connect();
  const since = Date.now();
  const how = await outcome(
    client.query('insert into accounts select id, 0 from generate_series(3, 1000) id'),
  );
  const written = Date.now();
  await client.query('select count(*) from accounts');
  return [how, Math.floor((written - since) / 1000), Math.floor((Date.now() - written) / 1000)];
}

/** Reads the committed balances in another session. */
export async function readBalances(): Promise<unknown> {
  const client = await pool.connect();
  const { rows } = await client.query<{ balance: number }>(
    'select balance from accounts order by id for update',
  );
  return rows.map(({ balance }) => balance);
}

/** Connects to a second database, which does not exist: the first client has named the server's only one. */
export async function askForAnother(): Promise<unknown> {
  await pool.connect();
  const other = new Pool({ connectionString: 'postgres://client@db/other' });
  return [await outcome(other.connect()), await outcome(pool.connect())];
}

/** Cancels another session's statement, and then terminates that session. */
export async function endOther(): Promise<unknown> {
  const [one, other] = [await pool.connect(), await pool.connect()];
  const ended = new Promise((resolve) => {
    one.on('error', ({ message }) => {
      resolve(message);
    });
  });
  const { rows } = await one.query<{ pid: number }>('select pg_backend_pid() as pid');
  const sleeping = outcome(one.query('select pg_sleep(100)'));
  const seen = await other.query(
    `select pid, query, wait_event from pg_stat_activity where state = 'active'`,
  );
  await other.query('select pg_cancel_backend($1)', [rows[0]?.pid]);
  const cancelled = await sleeping;
  await other.query('select pg_terminate_backend($1)', [rows[0]?.pid]);
  return { pid: rows[0]?.pid, seen: seen.rows, cancelled, ended: await ended };
}

/** The part of `pg`'s low-level connection that COPY needs. */
interface Connection {
  query(text: string): void;
  sendCopyFromChunk(chunk: Buffer): void;
  endCopyFrom(): void;
}

interface FullClient {
  on(event: 'notification', listener: (news: unknown) => void): void;
  query(task: Copy): void;
}

function asFull(client: object): FullClient {
  const isFull = (each: object): each is FullClient => 'on' in each && 'query' in each;
  if (!isFull(client)) throw new Error('this is no client');
  return client;
}

/** A COPY statement, submitted in the way that the package `pg-copy-streams` does it. */
class Copy {
  readonly result: Promise<string>;
  private rows = '';
  private resolve: (rows: string) => void = () => {};
  private reject: (error: Error) => void = () => {};
  private readonly text: string;
  private readonly chunks: readonly string[];

  constructor(text: string, ...chunks: readonly string[]) {
    this.text = text;
    this.chunks = chunks;
    this.result = new Promise((resolve, reject) => {
      this.resolve = resolve;
      this.reject = reject;
    });
  }

  submit(connection: Connection): void {
    connection.query(this.text);
  }

  handleCopyInResponse(connection: Connection): void {
    for (const chunk of this.chunks) connection.sendCopyFromChunk(Buffer.from(chunk));
    connection.endCopyFrom();
  }

  handleCopyData({ chunk }: { readonly chunk: Buffer }): void {
    this.rows += String(chunk);
  }

  handleError(error: Error): void {
    this.reject(error);
  }

  handleCommandComplete({ text }: { readonly text: string }): void {
    this.rows += text;
  }

  handleReadyForQuery(): void {
    this.resolve(this.rows);
  }
}

/** Listens in one session for notifications from another. */
export async function listen(): Promise<unknown> {
  const [one, other] = [await pool.connect(), await pool.connect()];
  const heard: unknown[] = [];
  asFull(one).on('notification', (news) => heard.push(news));
  await one.query('listen news');
  await other.query('begin');
  await other.query(`notify news, 'first'`);
  const before = [...heard];
  await other.query('commit');
  await one.query('select 1');
  await other.query(`notify news, 'second'`);
  await new Promise((resolve) => setTimeout(resolve, 1000));
  return { before, heard };
}

/** Streams rows into and out of a table with COPY. */
export async function copy(): Promise<unknown> {
  const client = await pool.connect();
  const copied = async (...[text, ...chunks]: ConstructorParameters<typeof Copy>): Promise<string> => {
    const task = new Copy(text, ...chunks);
    asFull(client).query(task);
    return outcome(
      task.result.then((result) => Promise.reject(Object.assign(new Error(result), { code: 'done' }))),
    );
  };
  return [
    await copied('copy accounts from stdin', '3\t30\n4\t', '40\n'),
    await copied('copy accounts from stdin', '5\tfifty\n'),
    await copied('copy (select * from accounts order by id) to stdout'),
  ];
}

/** Empties two accounts. The second update uses asynchronous commit. */
export async function commitLate(wait: number): Promise<void> {
  const client = await pool.connect();
  await client.query('update accounts set balance = 0 where id = 1');
  await client.query('set synchronous_commit = off');
  await client.query('update accounts set balance = 0 where id = 2');
  await new Promise((resolve) => setTimeout(resolve, wait));
}
