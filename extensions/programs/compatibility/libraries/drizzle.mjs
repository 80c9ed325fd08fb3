import { eq, sql } from 'drizzle-orm';
import { drizzle } from 'drizzle-orm/node-postgres';
import { integer, pgTable, text } from 'drizzle-orm/pg-core';
import { outcome } from './exchange.mjs';
import { exchangeSales } from './sale.mjs';

export { outcome };

const items = pgTable('items', { name: text(), stock: integer() });
const lamp = eq(items.name, 'lamp');

/** Over a connection to a real PostgreSQL, which is a node. */
await exchangeSales(() => {
  const database = drizzle(process.env.DATABASE_URL);
  return () =>
    database.transaction(async (transaction) => {
      await transaction
        .update(items)
        .set({ stock: sql`${items.stock} - 1` })
        .where(lamp);
      const [item] = await transaction.select().from(items).where(lamp);
      return item.stock;
    });
});
