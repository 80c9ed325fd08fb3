import { readFileSync } from 'node:fs';
import { createServer } from 'node:http';

/** Each statement has its text, and values if it is prepared. */
const { driver, statements } = JSON.parse(readFileSync(new URL('variant.json', import.meta.url), 'utf8'));
const url = process.env.DATABASE_URL;

/** Each returns a function that runs a statement or a batch, and returns rows or lists of rows. */
const DRIVERS = {
  async pg() {
    const pool = new (await import('pg')).default.Pool({ connectionString: url });
    pool.on('error', () => {}).on('connect', (client) => client.on('error', () => {}));
    return async (name, text, values) =>
      [await pool.query({ text, values, name: values && name })].flat().map(({ rows }) => rows);
  },
  async postgres() {
    const sql = (await import('postgres')).default(url, { backoff: 0 });
    return (_name, text, values) => sql.unsafe(text, values, { prepare: values !== undefined });
  },
  async mysql2() {
    const pool = (await import('mysql2/promise')).default.createPool({ uri: url, multipleStatements: true });
    return async (_name, text, values) =>
      (await (values === undefined ? pool.query(text) : pool.execute(text, values)))[0];
  },
};
const query = await DRIVERS[driver]();
const run = async (name) =>
  [await query(name, statements[name].text, statements[name].values)].flat(2).at(-1);

const routes = {
  // Two requests can both get the last item.
  async '/orders'() {
    if ((await run('readStock')).n === 0) return 409;
    await run('sell');
    return 201;
  },
  // Two requests can both add the member.
  async '/members'() {
    if (Number((await run('countMembers')).n) > 0) return 409;
    await run('join');
    return 201;
  },
  async '/visits'() {
    await run('visit');
    return 200;
  },
};

const isTest = process.argv[2] === 'test';
const server = createServer(async (request, response) =>
  response.writeHead((await routes[request.url]?.().catch(() => 503)) ?? 404).end(),
);
server.listen(isTest ? 0 : 8080, isTest ? '127.0.0.1' : undefined, async () => {
  if (!isTest) return;
  for (const path of Object.keys(routes))
    await fetch(`http://127.0.0.1:${server.address().port}${path}`, { method: 'POST' });
  process.exit();
});
