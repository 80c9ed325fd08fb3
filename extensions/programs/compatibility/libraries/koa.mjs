import { deepEqual } from 'node:assert/strict';
import Koa from 'koa';
import { exchange, outcome } from './exchange.mjs';

export { outcome };

await exchange({
  serve() {
    const app = new Koa();
    app.use(async (context, next) => {
      await next();
      context.set('x-served-by', 'koa');
    });
    app.use((context) => {
      context.body = { path: context.path, query: { ...context.query } };
    });
    app.listen(80);
  },
  async runClient() {
    const answer = await fetch('http://server/orders?id=7');
    deepEqual(
      [answer.headers.get('x-served-by'), await answer.json()],
      ['koa', { path: '/orders', query: { id: '7' } }],
    );
  },
});
