import postgres from 'postgres';
import { outcome } from './exchange.mjs';
import { exchangeSales } from './sale.mjs';

export { outcome };

/** Over a connection to a real PostgreSQL, which is a node. */
await exchangeSales(() => {
  const sql = postgres(process.env.DATABASE_URL);
  return () =>
    sql.begin(async (transaction) => {
      await transaction`update items set stock = stock - 1 where name = ${'lamp'}`;
      const [item] = await transaction`select stock from items where name = ${'lamp'}`;
      return item.stock;
    });
});
