import { defineSystem, httpClient, postgres, program } from 'lockstep';

const order = [{ url: 'http://shop:8080/orders', json: { item: 'lamp' } }];

export default defineSystem({
  nodes: {
    db: postgres({
      schema: './schema.sql', // or a folder of migrations
      invariants: { 'no stock is below zero': 'select * from items where stock < 0' },
    }),
    shop: program('./shop.ts', {
      env: { DATABASE_URL: 'postgres://shop@db/shop' },
      tolerate: [/connect|ECONN|EPIPE|ETIMEDOUT/i], // the uncaught errors on which it may exit
    }),
    ann: httpClient(),
    bob: httpClient(),
  },
  requests: { ann: order, bob: order },
});
