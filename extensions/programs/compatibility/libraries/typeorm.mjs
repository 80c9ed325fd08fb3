import { DataSource, EntitySchema } from 'typeorm';
import { outcome } from './exchange.mjs';
import { exchangeSales } from './sale.mjs';

export { outcome };

const columns = { id: { type: Number, primary: true }, name: { type: String }, stock: { type: Number } };
const entities = [new EntitySchema({ name: 'items', columns })];

/** Over a connection to a real PostgreSQL, which is a node. */
await exchangeSales(async () => {
  const database = new DataSource({ type: 'postgres', url: process.env.DATABASE_URL, entities });
  await database.initialize();
  return () =>
    database.transaction(async (transaction) => {
      await transaction.decrement('items', { name: 'lamp' }, 'stock', 1);
      const item = await transaction.findOneByOrFail('items', { name: 'lamp' });
      return item.stock;
    });
});
