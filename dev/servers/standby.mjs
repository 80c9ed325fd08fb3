import { postgres, program } from 'lockstep';
import { systemOf } from './system-of.mjs';

const client = program('../../extensions/programs/databases/postgres/testing/client.mjs');
const to = (host, ...statements) =>
  statements.map((sql) => ({ call: 'inSession', with: [`postgres://shop@${host}/shop`, sql] }));

export default systemOf(
  {
    db: postgres({ schema: '../../examples/shop/schema.sql' }),
    standby: postgres({ replicaOf: 'db', lag: '500ms', failover: '2s' }),
    ann: client,
    bob: client,
  },
  {
    ann: to(
      'db',
      "insert into orders (item, customer) values ('lamp', 'ann') returning id",
      'update items set stock = stock + 1',
      'vacuum items',
      'truncate orders',
    ),
    bob: to(
      'standby',
      'begin isolation level repeatable read',
      'table items',
      'select count(*), pg_sleep(0.3) from orders',
      'commit',
    ),
  },
);
