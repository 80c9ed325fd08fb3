import { deepEqual } from 'node:assert/strict';
import { serve } from '@hono/node-server';
import { Hono } from 'hono';
import { exchange, outcome } from './exchange.mjs';

export { outcome };

await exchange({
  serve() {
    const app = new Hono();
    app.post('/orders/:id', async (context) =>
      context.json({ id: context.req.param('id'), ...(await context.req.json()) }),
    );
    serve({ fetch: app.fetch, port: 80 });
  },
  async runClient() {
    const answer = await fetch('http://server/orders/7', { method: 'POST', body: '{"count":2}' });
    deepEqual(await answer.json(), { id: '7', count: 2 });
  },
});
