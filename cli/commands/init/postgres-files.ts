import type { StarterFile } from './starter-files.ts';

const SYSTEM = `import { defineSystem, httpClient, postgres, program } from 'lockstep';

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
`;

const SERVICE = `import { createServer } from 'node:http';
import pg from 'pg';

const pool = new pg.Pool({ connectionString: process.env['DATABASE_URL'] });

/** Whether there was one left. */
async function sell(item: string): Promise<boolean> {
  const client = await pool.connect();
  try {
    await client.query('begin');
    const { rows } = await client.query('select stock from items where id = $1', [item]);
    const isLeft = rows[0].stock > 0;
    if (isLeft) await client.query('update items set stock = stock - 1 where id = $1', [item]);
    await client.query('commit');
    client.release();
    return isLeft;
  } catch (error) {
    client.release(true); // closes the connection, which rolls back
    throw error;
  }
}

createServer(async (request, response) => {
  let body = '';
  for await (const data of request) body += data;
  const status = await sell(JSON.parse(body).item).then(
    (isSold) => (isSold ? 201 : 409),
    () => 503,
  );
  response.writeHead(status).end();
}).listen(8080);
`;

const SCHEMA = `create table items (id text primary key, stock integer not null);
insert into items values ('lamp', 1);
`;

const TEST = `import { gate } from 'lockstep/vitest';
import system from './system.js';

gate('the last lamp is sold once', system, { runs: 20 });
`;

/** The files of the `init postgres` example, a service with PostgreSQL. */
export const POSTGRES_FILES: readonly StarterFile[] = [
  {
    path: 'lockstep/system.ts',
    text: SYSTEM,
    purpose: 'the nodes, their requests, and the invariants',
  },
  { path: 'lockstep/shop.ts', text: SERVICE, purpose: 'a service with pg, and a bug' },
  { path: 'lockstep/schema.sql', text: SCHEMA, purpose: 'its table' },
  { path: 'lockstep/system.test.ts', text: TEST, purpose: 'a test that finds the bug' },
];
