import knex from 'knex';
import { outcome } from './exchange.mjs';
import { exchangeSales } from './sale.mjs';

export { outcome };

/** Over a connection to a real PostgreSQL, which is a node. */
await exchangeSales(() => {
  const database = knex({ client: 'pg', connection: process.env.DATABASE_URL });
  return () =>
    database.transaction(async (transaction) => {
      await transaction('items').where({ name: 'lamp' }).decrement('stock');
      const item = await transaction('items').where({ name: 'lamp' }).first();
      return item.stock;
    });
});
