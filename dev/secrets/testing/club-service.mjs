// A service with a race in each of three routes. It stores passwords with a salt, and sessions as hashes.
import { createHash, randomBytes } from 'node:crypto';
import { createServer } from 'node:http';
import { json } from 'node:stream/consumers';
import pg from 'pg';

export const pool = new pg.Pool({ connectionString: process.env.DATABASE_URL }).on('error', () => {});
const hashOf = (text) => createHash('sha256').update(text).digest('hex');
const has = async (table, column, value) =>
  (await pool.query(`select from ${table} where ${column} = $1`, [value])).rowCount > 0;

async function isAllowed({ url, headers }, { password }) {
  if (url !== '/orders') return has('users', 'password_hash', hashOf(`salt${password}`));
  const hasSession = await has('sessions', 'token', hashOf(headers.authorization.slice(7)));
  return hasSession && has('partners', 'api_key', headers['x-api-key']);
}

async function respond(request, body) {
  if (request.url === '/users') {
    const token = randomBytes(16).toString('hex');
    await pool.query('insert into users values ($1)', [hashOf(`salt${body.password}`)]);
    await pool.query('insert into sessions values ($1)', [hashOf(token)]);
    return [201, { token }];
  }
  if (!(await isAllowed(request, body))) return [401, {}];
  console.log(`serving ${body.password} ${request.headers['x-api-key']} ${request.headers['x-auth-token']}`);
  const table = request.url.slice(1);
  if (await has(table, 'name', body.name)) return [409, {}];
  await pool.query(`insert into ${table} values ($1)`, [body.name]);
  return [201, {}];
}

export const app = createServer(async (request, response) => {
  const [status, body] = await json(request)
    .then((sent) => respond(request, sent))
    .catch(() => [503, {}]);
  response.writeHead(status).end(JSON.stringify(body));
});

if (process.argv.includes('--listen')) app.listen(3000);
