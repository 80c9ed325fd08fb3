// A service with a race. It needs its key, a token that it has signed, and a path with a secret.
import { createHmac } from 'node:crypto';
import { createServer } from 'node:http';
import pg from 'pg';

export const pool = new pg.Pool({ connectionString: process.env.DATABASE_URL }).on('error', () => {});

export function tokenOf(user) {
  const signed = [{ alg: 'HS256' }, { user }]
    .map((part) => Buffer.from(JSON.stringify(part)).toString('base64url'))
    .join('.');
  return `${signed}.${createHmac('sha256', process.env.API_KEY).update(signed).digest('base64url')}`;
}

export const app = createServer(async ({ url, headers }, response) => {
  const { API_KEY, SEARCH_URL } = process.env;
  console.log(`a request with ${API_KEY} for ${SEARCH_URL}`);
  if (
    headers['x-api-key'] !== API_KEY ||
    headers.authorization !== `Bearer ${tokenOf('ann')}` ||
    url !== `/${API_KEY}/orders`
  )
    return response.writeHead(401).end();
  try {
    const { rows } = await pool.query('select stock from items');
    await pool.query('update items set stock = $1, buyer = $2', [rows[0].stock - 1, headers['x-buyer']]);
    await pool.query(`insert into calls values ('${SEARCH_URL}')`);
    response.writeHead(201).end(JSON.stringify({ API_KEY }));
  } catch {
    response.writeHead(503).end();
  }
});

if (process.argv.includes('--listen')) app.listen(process.env.PORT ?? 3000);
