/* A scheduler whose leader fires jobs, an outbox that delivers them, and a feed that copies them. BUG names a mistake. */
import { createServer } from 'node:http';
import { setTimeout as sleep } from 'node:timers/promises';
import pg from 'pg';

const { BUG, NAME } = process.env;
const pool = new pg.Pool({ connectionString: 'postgres://app@db/app' });
pool.on('error', () => {}).on('connect', (client) => client.on('error', () => {}));

async function transaction(work) {
  const client = await pool.connect();
  try {
    await client.query('begin');
    const result = await work(client);
    await client.query('commit');
    client.release();
    return result;
  } catch (error) {
    client.release(true);
    throw error;
  }
}

async function every(ms, step) {
  for (; ; await sleep(ms)) await step().catch(() => {});
}

let token;
async function renewLease() {
  token = undefined;
  const { rows } = await pool.query(
    `update lease set token = token + (holder <> $1)::int, holder = $1, expires = now() + interval '5 s'
     where holder = $1 or expires < now() returning token`,
    [NAME],
  );
  token = rows[0]?.token;
}

async function fire(client, mine) {
  const lock = BUG === 'fence without lock' ? '' : ' for share';
  if (!(await client.query(`select 1 from lease where token = $1${lock}`, [mine])).rowCount) return;
  for (const { id } of (await client.query('select id from jobs where not fired order by id')).rows) {
    await client.query('update jobs set fired = true where id = $1', [id]);
    await client.query('insert into runs (job) values ($1)', [id]);
  }
}

async function deliver() {
  const { rows } = await pool.query(
    `update runs set attempts = attempts + 1, hidden = now() + interval '4 s'
     where id in (select id from runs where not sent and hidden <= now() for update skip locked) returning *`,
  );
  for (const { id, job, attempts } of rows) {
    const key = BUG === 'key has the attempt' ? `${id}-${attempts}` : id;
    const { ok } = await fetch(`http://receiver/${key}/${job}`, {
      method: 'POST',
      signal: AbortSignal.timeout(3000),
    });
    if (ok) await pool.query('update runs set sent = true where id = $1', [id]);
  }
}

/** A cursor passes the id of a job whose transaction commits later than that of the next one. */
async function copy() {
  const isNew =
    BUG === 'cursor skips a commit'
      ? 'id > (select coalesce(max(id), 0) from feed)'
      : 'id not in (table feed)';
  await pool.query(`insert into feed select id from jobs where ${isNew} on conflict do nothing`);
}

async function handle(url) {
  if (NAME === 'receiver')
    return pool.query('insert into receipts values ($1, $2) on conflict do nothing', url.split('/').slice(1));
  return transaction((client) => client.query('insert into jobs default values'));
}

createServer(({ url }, response) =>
  handle(url).then(
    () => response.end(),
    () => response.writeHead(503).end(),
  ),
).listen(80);

if (NAME !== 'receiver') {
  void every(1500, renewLease);
  void every(1000, async (mine = token) => mine && transaction((client) => fire(client, mine)));
  void every(1000, deliver);
  void every(1000, copy);
}
