import { deepEqual } from 'node:assert/strict';
import express from 'express';
import { exchange, outcome } from './exchange.mjs';

export { outcome };

await exchange({
  serve() {
    const app = express();
    app.use(express.json());
    app.post('/orders/:id', (request, response) => {
      response.status(201).json({ id: request.params.id, ...request.body });
    });
    app.listen(80);
  },
  async runClient() {
    const headers = { 'content-type': 'application/json' };
    const answer = await fetch('http://server/orders/7', { method: 'POST', headers, body: '{"count":2}' });
    deepEqual([answer.status, await answer.json()], [201, { id: '7', count: 2 }]);
  },
});
