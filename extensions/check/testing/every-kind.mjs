import pg from 'pg';
import { serve } from './serve.mjs';

const ignore = () => {};
const poolOf = (options = {}) =>
  new pg.Pool({ host: 'db', user: 'app', database: 'app', ...options })
    .on('error', ignore)
    .on('connect', (client) => options.isFragile || client.on('error', ignore));
const [db, billing, fragile, leaking] = [{}, { database: 'billing' }, { isFragile: true }, {}].map(poolOf);
let recentRequests = 0;

serve({
  // The check reads a view.
  async 'POST /withdrawals'() {
    if ((await db.query('select total from balance')).rows[0].total < 10) return 409;
    await db.query('insert into entries values (-10)');
    return 201;
  },
  // The lost update is in a second database, and beyond the precision of a double.
  async 'POST /credits'() {
    const { amount } = (await billing.query('select amount from credits')).rows[0];
    await billing.query('update credits set amount = $1', [BigInt(amount) + 1n]);
    return 200;
  },
  async 'POST /transfers'() {
    await db.query('update accounts set balance = balance - 5 where id = 1');
    await db.query('update accounts set balance = balance + 5 where id = 2');
    return 201;
  },
  'PUT /limits': () => db.query('update limits set daily = daily + 5').then(() => 200),
  // Nothing listens for the errors of a checked-out client.
  async 'POST /crashing'() {
    const client = await fragile.connect();
    await client.query('insert into crashing values (1)').finally(() => client.release());
    return 201;
  },
  // An error gets no response.
  'POST /hanging': () =>
    new Promise(
      (resolve) => void db.query('insert into hanging values (1)').then(() => resolve(201), ignore),
    ),
  // A failed query on another connection skips the rollback.
  async 'POST /unfinished'() {
    const client = await db.connect();
    const run = (text) =>
      client.query(text).catch((error) => {
        client.release(true);
        throw error;
      });
    await run('begin');
    await db.query('select n from unfinished');
    await run('insert into unfinished values (1)');
    await run('commit');
    client.release();
    return 201;
  },
  // A client is not released after an error.
  async 'POST /leaking'() {
    const client = await leaking.connect();
    await client.query('insert into leaking values (1)');
    client.release();
    return 201;
  },
  // These two are correct. The first takes its number from a sequence, and the second has a rate limit.
  'POST /invoices': () => db.query('insert into invoices default values').then(() => 201),
  async 'POST /limited'() {
    setTimeout(() => (recentRequests -= 1), 60_000);
    if ((recentRequests += 1) > 3) return 429;
    await db.query('insert into limited values (1)');
    return 201;
  },
});
