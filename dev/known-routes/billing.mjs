import { Router } from 'express';
import { charge, first, found, list, mailer, pool, refuse, show, transaction } from './connections.mjs';

export const billing = Router();

billing.get('/invoices', list('select * from invoices order by number'));
billing.post('/invoices', async (req, res) => {
  const invoice = await transaction(async (tx) => {
    await tx.query("select pg_advisory_xact_lock(hashtext('invoices'))");
    const { next } = await first(tx, 'select coalesce(max(number), 0) + 1 as next from invoices');
    return first(tx, 'insert into invoices (number, total) values ($1, $2) returning *', [
      next,
      req.body.total,
    ]);
  }, 'repeatable read');
  res.status(201).json(invoice);
});

billing.get('/receipts', list('select * from receipts order by number'));
billing.post('/receipts', async (req, res) => {
  const receipt = await transaction(async (tx) => {
    await tx.query("select pg_advisory_xact_lock(hashtext('receipts'))");
    const { next } = await first(tx, 'select coalesce(max(number), 0) + 1 as next from receipts');
    return first(tx, 'insert into receipts (number, total) values ($1, $2) returning *', [
      next,
      req.body.total,
    ]);
  });
  res.status(201).json(receipt);
});

billing.get('/subscriptions/:id', show('select * from subscriptions where id = $1'));
billing.post('/subscriptions/:id/cancel', async (req, res) => {
  const { id } = req.params;
  const cancel = "update subscriptions set status = 'canceled' where id = $1 and status = 'active'";
  const { rowCount } = await pool.query(cancel, [id]);
  if (rowCount === 0) refuse(409, 'the subscription is not active');
  await pool.query("insert into subscription_outbox (topic, payload) values ('canceled', $1)", [{ id }]);
  res.json({ status: 'canceled' });
});

billing.get('/donations', list('select * from donations order by id'));
billing.post('/donations', async (req, res) => {
  const key = req.get('idempotency-key') ?? refuse(400, 'the idempotency key is missing');
  const { amount } = req.body;
  const donation = await transaction(async (tx) => {
    await tx.query('select pg_advisory_xact_lock(hashtext($1))', [key]);
    const known = await first(tx, 'select * from donations where donor = $1 and key = $2', [req.user, key]);
    if (known) return known;
    const chargeId = await charge(amount, 'Donation');
    const insert =
      'insert into donations (donor, key, amount, charge_id) values ($1, $2, $3, $4) returning *';
    return first(tx, insert, [req.user, key, amount, chargeId]);
  });
  res.status(201).json(donation);
});

billing.get('/bills/:id', show('select * from bills where id = $1'));
billing.post('/bills/:id/payment', async (req, res) => {
  const { id } = req.params;
  const bill = await found(pool, 'select * from bills where id = $1', [id]);
  if (bill.status !== 'paid') {
    await pool.query("update bills set status = 'paying' where id = $1 and status = 'open'", [id]);
    const chargeId = await charge(bill.amount, `Bill ${bill.id}`, `bill-${bill.id}`);
    await pool.query("update bills set status = 'paid', charge_id = $2 where id = $1", [id, chargeId]);
  }
  res.json({ status: 'paid' });
});

billing.get('/quotes/:id', show('select * from quotes where id = $1'));
billing.post('/quotes/:id/send', async (req, res) => {
  const quote = await found(pool, 'select * from quotes where id = $1', [req.params.id]);
  if (quote.status !== 'draft') refuse(409, 'the quote was already sent');
  await mailer.sendMail({
    from: 'sales@example.org',
    to: quote.email,
    subject: `Quote ${quote.id}`,
    text: 'Here is your quote.',
  });
  await pool.query("update quotes set status = 'sent' where id = $1 and status = 'draft'", [quote.id]);
  res.json({ status: 'sent' });
});

billing.get('/plans/:customer', show('select * from customer_plans where customer = $1'));
billing.post('/webhooks/billing', async (req, res) => {
  const { id, customer, plan, sequence } = req.body;
  // The upsert is idempotent, so the event is logged only after it.
  await pool.query(
    `insert into customer_plans (customer, plan, sequence) values ($1, $2, $3)
     on conflict (customer) do update set plan = $2, sequence = $3 where customer_plans.sequence < $3`,
    [customer, plan, sequence],
  );
  await pool.query('insert into billing_events (id) values ($1) on conflict do nothing', [id]);
  res.json({ received: true });
});
