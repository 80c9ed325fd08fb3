import { Pool } from 'pg';

const pool = new Pool({ connectionString: 'postgres://shop@db/shop' });

/** Executes a statement and returns its rows. */
export async function query(statement) {
  return (await pool.query(statement)).rows;
}
