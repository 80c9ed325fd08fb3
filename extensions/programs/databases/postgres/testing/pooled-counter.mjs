import pg from 'pg';

// A counter with the mistakes that users of a pool make.
const pool = new pg.Pool({ connectionString: 'postgres://app@db/app', max: 2, options: process.env.OPTIONS });
pool.on('error', () => {}).on('connect', (client) => client.on('error', () => {}));
await pool.query('create table if not exists counter as select 0 as n');

export async function add(mistake) {
  const client = await pool.connect();
  // If this fails, the client is never released.
  if (mistake === 'begin outside try') await client.query('begin');
  try {
    if (mistake !== 'begin outside try') await client.query('begin');
    await client.query('update counter set n = n + 1');
    await new Promise((resolve) => setTimeout(resolve, 500));
    if (mistake !== 'no commit') await client.query('commit');
  } finally {
    if (mistake !== 'no commit') client.release();
  }
}

/** Releases the connection only if the statement succeeds. */
export async function divide(by) {
  const client = await pool.connect();
  await client.query(`select 1 / ${by}`);
  client.release();
}

export async function read() {
  return (await pool.query('select n from counter')).rows[0].n;
}
