/** `query(text, ...values)` and `transaction(work)` for the database that DATABASE_URL names. Placeholders are `?`. */
export async function connect(url = process.env.DATABASE_URL) {
  const checkOut = await { postgres, mysql, sqlite }[url.split(':')[0]](url);
  const using = async (work) => {
    const { query, release } = await checkOut();
    try {
      const result = await work(query);
      release(false);
      return result;
    } catch (error) {
      release(true);
      throw error;
    }
  };
  const query = (...statement) => using((run) => run(...statement));
  const transaction = (work) =>
    using(async (run) => {
      await run('begin');
      const result = await work(run);
      await run('commit');
      return result;
    });
  return { query, transaction };
}

async function postgres(connectionString) {
  const { default: pg } = await import('pg');
  const pool = new pg.Pool({ connectionString });
  pool.on('error', () => {}).on('connect', (client) => client.on('error', () => {}));
  return async () => {
    const client = await pool.connect();
    const query = async (text, ...values) => {
      let count = 0;
      return (
        await client.query(
          text.replaceAll('?', () => `$${(count += 1)}`),
          values,
        )
      ).rows;
    };
    return { query, release: (isBroken) => client.release(isBroken) };
  };
}

async function mysql(url) {
  const pool = (await import('mysql2/promise')).createPool(url);
  return async () => {
    const connection = await pool.getConnection();
    const query = async (text, ...values) =>
      (await connection[values.length > 0 ? 'execute' : 'query'](text, values))[0];
    return { query, release: (isBroken) => (isBroken ? connection.destroy() : connection.release()) };
  };
}

/** One connection, which its users take turns at. */
async function sqlite(url) {
  const { DatabaseSync } = await import('node:sqlite');
  const { readFileSync } = await import('node:fs');
  const database = new DatabaseSync(url.slice('sqlite:'.length));
  if (database.prepare('select 1 from sqlite_schema').all().length === 0)
    database.exec(readFileSync('schema.sql', 'utf8'));
  const query = async (text, ...values) => database.prepare(text.replace(' for update', '')).all(...values);
  let free = Promise.resolve();
  return async () => {
    let release;
    const before = free;
    free = new Promise((resolve) => (release = resolve));
    await before;
    return { query, release };
  };
}
