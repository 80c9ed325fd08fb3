import pg from 'pg';
import { outcome } from './exchange.mjs';
import { exchangeSales } from './sale.mjs';

export { outcome };

/** Over a connection to a real PostgreSQL, which is a node. */
await exchangeSales(() => {
  const database = new pg.Pool({ connectionString: process.env.DATABASE_URL });
  return async () => {
    const client = await database.connect();
    await client.query('begin');
    await client.query('update items set stock = stock - 1 where name = $1', ['lamp']);
    const { rows } = await client.query('select stock from items where name = $1', ['lamp']);
    await client.query('commit');
    client.release();
    return rows[0].stock;
  };
});
