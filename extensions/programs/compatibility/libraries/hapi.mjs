import { deepEqual } from 'node:assert/strict';
import Hapi from '@hapi/hapi';
import Joi from 'joi';
import { exchange, outcome } from './exchange.mjs';

export { outcome };

await exchange({
  async serve() {
    const server = Hapi.server({ port: 80, host: '0.0.0.0' });
    server.validator(Joi);
    server.route({
      method: 'POST',
      path: '/orders/{id}',
      options: { validate: { payload: { count: Joi.number().integer().min(1) } } },
      handler: ({ params, payload }, h) => h.response({ id: params.id, ...payload }).code(201),
    });
    await server.start();
  },
  async runClient() {
    const post = async (order) => {
      const headers = { 'content-type': 'application/json' };
      const body = JSON.stringify(order);
      const answer = await fetch('http://server/orders/7', { method: 'POST', headers, body });
      return [answer.status, await answer.json()];
    };
    deepEqual(await post({ count: 2 }), [201, { id: '7', count: 2 }]);
    deepEqual((await post({ count: 0 }))[0], 400);
  },
});
