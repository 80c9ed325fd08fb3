import { PrismaPg } from '@prisma/adapter-pg';
import { outcome } from './exchange.mjs';
import { PrismaClient } from './prisma/client.ts';
import { exchangeSales } from './sale.mjs';

export { outcome };

/** Over a connection to a real PostgreSQL, which is a node. */
await exchangeSales(() => {
  const adapter = new PrismaPg({ connectionString: process.env.DATABASE_URL });
  // A lost SYN is retransmitted after one second, and then after two.
  const database = new PrismaClient({ adapter, transactionOptions: { maxWait: 10_000, timeout: 10_000 } });
  return () =>
    database.$transaction(async (transaction) => {
      const where = { name: 'lamp' };
      await transaction.items.update({ where, data: { stock: { decrement: 1 } } });
      const item = await transaction.items.findUniqueOrThrow({ where });
      return item.stock;
    });
});
