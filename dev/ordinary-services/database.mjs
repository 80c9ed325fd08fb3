import pg from 'pg';

/** Whether a service is its broken twin. */
export const IS_BROKEN = process.env.BROKEN === 'yes';

/** Returns a pool that survives the loss of an idle connection. */
export function connect(connectionString = process.env.DATABASE_URL) {
  return new pg.Pool({ connectionString }).on('error', (error) => console.error(error));
}

/** Calls `work` with a client that is in a transaction, and returns its result. */
export async function inTransaction(pool, work) {
  const client = await pool.connect();
  const ignore = () => {};
  client.on('error', ignore);
  try {
    await client.query('begin');
    const result = await work(client);
    await client.query('commit');
    client.off('error', ignore).release();
    return result;
  } catch (error) {
    // Closing the connection rolls the transaction back.
    client.release(true);
    throw error;
  }
}
