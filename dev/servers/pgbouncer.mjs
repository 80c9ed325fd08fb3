import { pgbouncer, postgres, program } from 'lockstep';
import { systemOf } from './system-of.mjs';

const client = program('../../extensions/programs/databases/postgres/testing/client.mjs');
const requests = ['begin', 'update items set stock = stock + 1 returning stock, now()', 'commit'].map(
  (sql) => ({
    call: 'inSession',
    with: ['postgres://shop@pool/shop', sql],
  }),
);

export default systemOf(
  {
    db: postgres({ schema: '../../examples/shop/schema.sql' }),
    pool: pgbouncer({
      to: 'db',
      mode: 'transaction',
      settings: { default_pool_size: 2, server_login_retry: 1 },
    }),
    ann: client,
    bob: client,
  },
  { ann: requests, bob: requests },
);
