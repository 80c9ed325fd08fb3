import { deepEqual } from 'node:assert/strict';
import Fastify from 'fastify';
import { exchange, outcome } from './exchange.mjs';

export { outcome };

await exchange({
  async serve() {
    const app = Fastify({ logger: true });
    const body = { type: 'object', properties: { count: { type: 'integer' } }, required: ['count'] };
    const response = {
      200: { type: 'object', properties: { id: { type: 'string' }, count: { type: 'integer' } } },
    };
    app.post('/orders/:id', { schema: { body, response } }, async ({ params, body: { count } }) => ({
      ...params,
      count,
    }));
    await app.listen({ port: 80, host: '0.0.0.0' });
  },
  async runClient() {
    const post = async (body) => {
      const headers = { 'content-type': 'application/json' };
      const answer = await fetch('http://server/orders/7', {
        method: 'POST',
        headers,
        body: JSON.stringify(body),
      });
      return [answer.status, await answer.json()];
    };
    deepEqual(await post({ count: '2' }), [200, { id: '7', count: 2 }]);
    deepEqual((await post({}))[0], 400);
  },
});
