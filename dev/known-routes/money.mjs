import { Router } from 'express';
import { first, found, list, pool, refuse, retrying, show, transaction } from './connections.mjs';

export const money = Router();

money.get('/wallets/:id', show('select * from wallets where id = $1'));
money.post('/wallets/:id/withdrawals', async (req, res) => {
  const { id } = req.params;
  const { amount } = req.body;
  const balance = await transaction(async (tx) => {
    const wallet = await found(tx, 'select balance from wallets where id = $1', [id]);
    if (wallet.balance < amount) refuse(422, 'insufficient funds');
    await tx.query('update wallets set balance = $2 where id = $1', [id, wallet.balance - amount]);
    await tx.query('insert into withdrawals (wallet_id, amount) values ($1, $2)', [id, amount]);
    return wallet.balance - amount;
  });
  res.status(201).json({ balance });
});

async function loadGiftCard(code, amount, db = pool) {
  await found(db, 'update gift_cards set balance = balance + $2 where code = $1 returning code', [
    code,
    amount,
  ]);
}

money.get('/gift-cards/:code', show('select * from gift_cards where code = $1'));
money.post('/gift-cards/:code/top-ups', async (req, res) => {
  const { amount } = req.body;
  await transaction(async (tx) => {
    const debit = 'update store_credits set balance = balance - $2 where owner = $1 and balance >= $2';
    const { rowCount } = await tx.query(debit, [req.user, amount]);
    if (rowCount === 0) refuse(422, 'not enough store credit');
    await loadGiftCard(req.params.code, amount);
  });
  res.status(201).json({ amount });
});

const isConnectionError = (error) =>
  ['ECONNRESET', 'EPIPE', '57P01'].includes(error.code) || /Connection terminated/.test(error.message);

money.get('/loyalty/:member', show('select * from loyalty_accounts where member = $1'));
money.post('/loyalty/:member/awards', async (req, res) => {
  const award = 'update loyalty_accounts set points = points + $2 where member = $1 returning points';
  const values = [req.params.member, req.body.points];
  res.status(201).json(await retrying(isConnectionError, () => found(pool, award, values)));
});

const isSerializationFailure = (error) => ['40001', '40P01'].includes(error.code);

money.get('/budgets/:id/expenses', list('select * from expenses where budget_id = $1 order by id'));
money.post('/budgets/:id/expenses', async (req, res) => {
  const { id } = req.params;
  const { amount } = req.body;
  const spend = async (tx) => {
    const { remaining } = await found(
      tx,
      `select cap - (select coalesce(sum(amount), 0)::int from expenses where budget_id = $1) as remaining
       from budgets where id = $1`,
      [id],
    );
    if (amount > remaining) refuse(422, 'over budget');
    return first(tx, 'insert into expenses (budget_id, amount) values ($1, $2) returning *', [id, amount]);
  };
  res.status(201).json(await retrying(isSerializationFailure, () => transaction(spend, 'serializable')));
});

money.get('/payouts', list('select * from payouts order by id'));
money.post('/payouts', async (req, res) => {
  const key = req.get('idempotency-key') ?? refuse(400, 'the idempotency key is missing');
  const { amount } = req.body;
  const payout = await transaction(async (tx) => {
    const created = await first(
      tx,
      'insert into payouts (seller, key, amount) values ($1, $2, $3) on conflict do nothing returning *',
      [req.user, key, amount],
    );
    if (!created) return first(tx, 'select * from payouts where seller = $1 and key = $2', [req.user, key]);
    const debit = 'update sellers set earnings = earnings - $2 where name = $1 and earnings >= $2';
    const { rowCount } = await tx.query(debit, [req.user, amount]);
    if (rowCount === 0) refuse(422, 'not enough earnings');
    return created;
  });
  if (payout.amount !== amount) refuse(422, 'the key was used for another amount');
  res.status(201).json(payout);
});

money.get('/bank-accounts', list('select * from bank_accounts order by id'));
money.post('/transfers', async (req, res) => {
  const { from, to, amount } = req.body;
  await transaction(async (tx) => {
    const lock = 'select id, balance from bank_accounts where id in ($1, $2) order by id for update';
    const { rows } = await tx.query(lock, [from, to]);
    if (rows.length !== 2) refuse(404, 'no such account');
    const balanceOf = (id) => rows.find((row) => row.id === id).balance;
    if (balanceOf(from) < amount) refuse(422, 'insufficient funds');
    await tx.query('update bank_accounts set balance = $2 where id = $1', [from, balanceOf(from) - amount]);
    await tx.query('update bank_accounts set balance = $2 where id = $1', [to, balanceOf(to) + amount]);
  });
  res.status(201).json({ from, to, amount });
});
