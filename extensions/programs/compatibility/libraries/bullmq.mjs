import { Queue, QueueEvents, Worker } from 'bullmq';
import { outcome } from './exchange.mjs';
import { exchangeSales } from './sale.mjs';

export { outcome };

/** Over a connection to a real Redis, which is a node. */
await exchangeSales(async () => {
  const connection = { url: process.env.REDIS_URL, maxRetriesPerRequest: null };
  const queue = new Queue('sales', { connection });
  const events = new QueueEvents('sales', { connection });
  await events.waitUntilReady();
  let stock = 2;
  new Worker('sales', async () => (stock -= 1), { connection });
  return async () => (await queue.add('lamp', {})).waitUntilFinished(events);
});
