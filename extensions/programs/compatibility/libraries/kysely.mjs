import { Kysely, PostgresDialect } from 'kysely';
import { Pool } from 'pg';
import { outcome } from './exchange.mjs';
import { exchangeSales } from './sale.mjs';

export { outcome };

/** Over a connection to a real PostgreSQL, which is a node. */
await exchangeSales(() => {
  const pool = new Pool({ connectionString: process.env.DATABASE_URL });
  const database = new Kysely({ dialect: new PostgresDialect({ pool }) });
  return () =>
    database.transaction().execute(async (transaction) => {
      const less = ({ eb }) => ({ stock: eb('stock', '-', 1) });
      await transaction.updateTable('items').set(less).where('name', '=', 'lamp').execute();
      const items = transaction.selectFrom('items').select('stock').where('name', '=', 'lamp');
      return (await items.executeTakeFirstOrThrow()).stock;
    });
});
