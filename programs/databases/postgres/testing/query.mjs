import { Pool } from 'pg';

const pool = new Pool({ connectionString: 'postgres://shop@db/shop' });

/** The rows of a statement. */
export async function query(statement) {
  return (await pool.query(statement)).rows;
}
