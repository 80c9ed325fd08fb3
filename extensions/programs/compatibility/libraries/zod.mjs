import { createServer } from 'node:http';
import { json } from 'node:stream/consumers';
import { deepEqual } from 'node:assert/strict';
import { z } from 'zod';
import { exchange, outcome } from './exchange.mjs';

export { outcome };

const Order = z.object({ id: z.uuid(), count: z.int().positive(), at: z.coerce.date() });

await exchange({
  serve() {
    createServer(async (request, response) => {
      response.end(JSON.stringify(Order.safeParse(await json(request))));
    }).listen(80);
  },
  async runClient() {
    const post = async (order) =>
      (await fetch('http://server', { method: 'POST', body: JSON.stringify(order) })).json();
    const order = { id: crypto.randomUUID(), count: 2, at: new Date().toISOString() };
    deepEqual(await post(order), { success: true, data: order });
    deepEqual((await post({ ...order, count: 0 })).success, false);
  },
});
