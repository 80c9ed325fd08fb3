// A service with a race. Its password is in a configuration file, and it makes up its sessions and the key of a partner.
import { randomBytes } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { json } from 'node:stream/consumers';
import pg from 'pg';

export const pool = new pg.Pool({ connectionString: process.env.DATABASE_URL }).on('error', () => {});
export const { password } = JSON.parse(readFileSync('config/local.json', 'utf8')).admin;

async function respond({ url, headers }, body) {
  if (url === '/login') {
    if (body.password !== password) return [401, {}];
    const token = `s3ss10n${randomBytes(12).toString('hex')}`;
    await pool.query('insert into sessions values ($1)', [token]);
    return [201, { token }];
  }
  const session = await pool.query('select from sessions where token = $1', [
    headers.authorization?.slice(7),
  ]);
  if (session.rowCount === 0) return [401, {}];
  console.log('calling the partner', { apiKey: `p4rtn3r${randomBytes(12).toString('hex')}` });
  const key = headers['idempotency-key'];
  if ((await pool.query('select from orders where key = $1', [key])).rowCount > 0) return [200, {}];
  await pool.query('insert into orders values ($1)', [key]);
  return [201, {}];
}

export const app = createServer(async (request, response) => {
  const [status, body] = await json(request)
    .then((sent) => respond(request, sent))
    .catch(() => [503, {}]);
  response.writeHead(status).end(JSON.stringify(body));
});

if (process.argv.includes('--listen')) app.listen(3000);
