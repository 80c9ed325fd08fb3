import { createServer } from 'node:http';
import { json } from 'node:stream/consumers';
import { deepEqual } from 'node:assert/strict';
import { Ajv } from 'ajv';
import { exchange, outcome } from './exchange.mjs';

export { outcome };

const isOrder = new Ajv().compile({
  type: 'object',
  properties: { id: { type: 'string' }, count: { type: 'integer', minimum: 1 } },
  required: ['id', 'count'],
});

await exchange({
  serve() {
    createServer(async (request, response) => {
      response.end(JSON.stringify({ success: isOrder(await json(request)) }));
    }).listen(80);
  },
  async runClient() {
    const post = async (order) =>
      (await fetch('http://server', { method: 'POST', body: JSON.stringify(order) })).json();
    const order = { id: crypto.randomUUID(), count: 2, at: new Date().toISOString() };
    deepEqual(await post(order), { success: true });
    deepEqual((await post({ ...order, count: 0 })).success, false);
  },
});
