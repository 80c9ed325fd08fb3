const { createServer } = require('node:http');
const { setTimeout: sleep } = require('node:timers/promises');
const pg = require('pg');

const pool = new pg.Pool({ connectionString: process.env.DATABASE_URL, allowExitOnIdle: true });
pool.on('error', () => {}).on('connect', (client) => client.on('error', () => {}));
const query = async (text, ...values) => (await pool.query(text, values)).rows;

/** The tests replace this, as they would a lookup of the session. */
const login = { userOf: () => null };

/** Each route takes the body of a request, and returns the status and the body of its response. */
const routes = {
  // The check of the stock and the order are not atomic.
  async '/orders'({ item }) {
    if (login.userOf() === null) return [401, {}];
    const [{ stock }] = await query('select stock from items where name = $1', item);
    if (stock === 0) return [409, {}];
    await sleep(Number(process.env.ORDER_MS ?? 0));
    const [order] = await query(
      'with sold as (update items set stock = stock - 1 where name = $1) insert into orders (item) values ($1) returning id',
      item,
    );
    return [201, order];
  },
  async '/visits'() {
    return [200, (await query('update counters set value = value + 1 returning value'))[0]];
  },
};

async function handle(path, body) {
  if (!Object.hasOwn(routes, path)) return [404, {}];
  return routes[path](body).catch((error) => [500, { error: error.message }]);
}

function httpServer() {
  return createServer(async (request, response) => {
    let text = '';
    for await (const chunk of request) text += chunk;
    const [status, body] = await handle(request.url, JSON.parse(text || '{}'));
    response.writeHead(status, { 'content-type': 'application/json' }).end(JSON.stringify(body));
  });
}

module.exports = { handle, httpServer, login, pool, query, routes };
