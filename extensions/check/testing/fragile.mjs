import pg from 'pg';
import { isFixed, serve } from './serve.mjs';

/** `handlesErrors`: without a listener, the broken connection of a checked-out client ends the process. */
function poolOf(handlesErrors) {
  const pool = new pg.Pool({ connectionString: process.env.DATABASE_URL }).on('error', () => {});
  return handlesErrors ? pool.on('connect', (client) => client.on('error', () => {})) : pool;
}

async function count(pool, releasesAfterError) {
  const client = await pool.connect();
  try {
    await client.query('update tickets set drawn = drawn + 1');
  } catch (error) {
    if (releasesAfterError) client.release(true);
    throw error;
  }
  client.release();
  return 200;
}

const [crashing, leaking] = [poolOf(isFixed), poolOf(true)];
serve({ 'POST /crashing': () => count(crashing, true), 'POST /leaking': () => count(leaking, isFixed) });
