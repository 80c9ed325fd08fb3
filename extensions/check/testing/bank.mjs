import { randomUUID, scrypt } from 'node:crypto';
import { promisify } from 'node:util';
import { isFixed, serve } from './serve.mjs';
import { connect } from './sql.mjs';

const { query, transaction } = await connect();
const atomically = isFixed ? transaction : (work) => work(query);
const lock = isFixed ? ' for update' : '';
let lastTicket = Promise.resolve();

serve({
  // Writes the whole row back.
  'PATCH /accounts/:id': (changes, id) =>
    atomically(async (run) => {
      const [account] = await run(`select owner, city from accounts where id = ?${lock}`, id);
      const { owner, city } = { ...account, ...changes };
      await new Promise((resolve) => setTimeout(resolve, 5));
      await run('update accounts set owner = ?, city = ? where id = ?', owner, city, id);
      return 200;
    }),
  // Two updates that belong together.
  'POST /transfers': ({ amount }) =>
    atomically(async (run) => {
      await run('update accounts set balance = balance - ? where id = 1', amount);
      await run('update accounts set balance = balance + ? where id = 2', amount);
      return 201;
    }),
  // Checks, then inserts. Ids, hashes and times are generated, and each attempt is logged outside the transaction.
  async 'POST /members'({ email }) {
    const status = await atomically(async (run) => {
      await run(`select id from accounts where id = 2${lock}`);
      if ((await run(`select id from members where email = ?${lock}`, email)).length > 0) return 409;
      const hash = (await promisify(scrypt)(email, randomUUID(), 8, { N: 2 })).toString('hex');
      await run('insert into members (email, hash) values (?, ?)', email, hash);
      return 201;
    });
    await query('insert into audit_log (entry) values (?)', `${email} wanted to join`);
    return status;
  },
  // Adds where it should set.
  async 'PUT /limits/:id'({ limit }, id) {
    await query(`update accounts set daily = ${isFixed ? '' : 'daily + '}? where id = ?`, limit, id);
    return 200;
  },
  // Is serialized, but only within one process.
  'POST /tickets'() {
    const draw = () =>
      atomically(async (run) => {
        const [{ drawn }] = await run(`select drawn from tickets${lock}`);
        await run('update tickets set drawn = ?', drawn + 1);
        return 201;
      });
    return (lastTicket = lastTicket.then(draw, draw));
  },
});
