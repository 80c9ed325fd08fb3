import { createServer } from 'node:http';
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
