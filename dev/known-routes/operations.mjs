import { Router } from 'express';
import { first, found, list, pool, redis, refuse, show, transaction } from './connections.mjs';

export const operations = Router();

operations.get('/parcels/:id', show('select * from parcels where id = $1'));
operations.post('/webhooks/carrier', async (req, res) => {
  const { id, parcel, status } = req.body;
  const isNew = await redis.set(`carrier-event:${id}`, '1', 'EX', 604_800, 'NX');
  if (isNew) await pool.query('update parcels set status = $2 where id = $1', [parcel, status]);
  res.json({ received: true });
});

operations.get('/reports/:id', show('select * from sales_reports where id = $1'));
operations.post('/reports/:id/refresh', async (req, res) => {
  const lock = `lock:report:${req.params.id}`;
  if (!(await redis.setnx(lock, '1'))) refuse(409, 'the report is being refreshed');
  let report;
  try {
    const refresh =
      'update sales_reports set total = (select sum(amount) from sales) where id = $1 returning *';
    report = await found(pool, refresh, [req.params.id]);
  } finally {
    await redis.del(lock);
  }
  res.json(report);
});

operations.get('/contacts', list('select * from contacts order by email'));
operations.post('/contacts/import', async (req, res) => {
  const client = await pool.connect();
  const { rowCount } = await client.query(
    'insert into contacts (email) select unnest($1::text[]) order by 1 on conflict do nothing',
    [req.body.emails],
  );
  client.release();
  res.status(201).json({ imported: rowCount });
});

const NEXT_STATES = { requested: ['approved', 'rejected'], approved: ['received'] };

operations.get('/returns/:id/history', list('select * from return_history where return_id = $1 order by id'));
operations.post('/returns/:id/transitions', async (req, res) => {
  const { id } = req.params;
  const { to } = req.body;
  const { state } = await found(pool, 'select state from product_returns where id = $1', [id]);
  if (!NEXT_STATES[state]?.includes(to)) refuse(409, `the return is ${state}`);
  await transaction(async (tx) => {
    const move = 'update product_returns set state = $3 where id = $1 and state = $2 returning id';
    if (!(await first(tx, move, [id, state, to]))) refuse(409, 'the return has changed');
    await tx.query('insert into return_history (return_id, state, actor) values ($1, $2, $3)', [
      id,
      to,
      req.user,
    ]);
  });
  res.status(201).json({ state: to });
});
