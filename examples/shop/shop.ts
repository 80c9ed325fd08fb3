import { createServer } from 'node:http';
import type { IncomingMessage } from 'node:http';
import { Pool } from 'pg';

/** A shop that sells what it has in stock. */
const timeouts = { connectionTimeoutMillis: 2000, query_timeout: 10_000 };
const pool = new Pool({ connectionString: process.env['DATABASE_URL'], ...timeouts });
// A connection can break at any time, even between statements. The next statement then fails.
pool.on('connect', (client) => client.on('error', () => {}));
pool.on('error', () => {});

/** With `for update`, a second order of the same item waits for the first. */
const lock = process.env['LOCKS'] === 'yes' ? 'for update' : '';

interface Order {
  readonly item: string;
  readonly customer: string;
}

/** Sells an item. Returns the order's id, or null if the item is out of stock. */
async function sell({ item, customer }: Order): Promise<string | null> {
  const client = await pool.connect();
  try {
    await client.query('begin');
    const found = await client.query<{ stock: number }>(`select stock from items where id = $1 ${lock}`, [
      item,
    ]);
    if ((found.rows[0]?.stock ?? 0) === 0) {
      await client.query('rollback');
      client.release();
      return null;
    }
    await client.query('update items set stock = stock - 1 where id = $1', [item]);
    const made = await client.query<{ id: string }>(
      'insert into orders (item, customer) values ($1, $2) returning id',
      [item, customer],
    );
    await client.query('commit');
    client.release();
    return made.rows[0]?.id ?? null;
  } catch (error) {
    // Closing the connection rolls back the transaction.
    client.release(true);
    throw error;
  }
}

async function orderIn(request: IncomingMessage): Promise<Order> {
  let text = '';
  for await (const chunk of request) text += String(chunk);
  return JSON.parse(text) as Order;
}

createServer((request, response) => {
  orderIn(request)
    .then(sell)
    .then(
      (id) => response.writeHead(id === null ? 409 : 201).end(JSON.stringify({ id })),
      () => response.writeHead(503).end(),
    );
}).listen(8080);
