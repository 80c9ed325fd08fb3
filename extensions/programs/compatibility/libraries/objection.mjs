import knex from 'knex';
import { Model } from 'objection';
import { outcome } from './exchange.mjs';
import { exchangeSales } from './sale.mjs';

export { outcome };

class Item extends Model {
  static tableName = 'items';
}

/** Over a connection to a real PostgreSQL, which is a node. */
await exchangeSales(() => {
  Model.knex(knex({ client: 'pg', connection: process.env.DATABASE_URL }));
  return () =>
    Item.transaction(async (transaction) => {
      await Item.query(transaction).where({ name: 'lamp' }).decrement('stock', 1);
      const item = await Item.query(transaction).findOne({ name: 'lamp' });
      return item.stock;
    });
});
