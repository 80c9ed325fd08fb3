import { createServer } from 'node:http';
import { Pool } from 'pg';

/** A test service that charges for an order, and retries if that fails. */

const pool = new Pool({ connectionString: 'postgres://shop@db/shop', connectionTimeoutMillis: 1000 });
pool.on('connect', (client) => client.on('error', () => {}));
pool.on('error', () => {});

async function charge(order: string): Promise<void> {
  const client = await pool.connect();
  try {
    await client.query('begin');
    await client.query('insert into payments ("order", amount) values ($1, 10)', [order]);
    await client.query('commit');
    client.release();
  } catch (error) {
    client.release(true);
    throw error;
  }
}

let orders = 0;

createServer((_request, response) => {
  orders += 1;
  const order = `${process.pid}-${orders}`;
  // If the response to the commit is lost, the customer pays twice.
  charge(order)
    .catch(() => charge(order))
    .then(
      () => response.end('{}'),
      () => response.writeHead(503).end('{}'),
    );
}).listen(8080);
