import './parts/one-node-version.mjs';
import assert from 'node:assert/strict';
import { createServer } from 'node:http';
import { text } from 'node:stream/consumers';
import { setTimeout as wait } from 'node:timers/promises';
import Stripe from 'stripe';
import { exchange, outcome } from './exchange.mjs';

export { outcome };

const stripe = new Stripe(process.env.STRIPE_SECRET_KEY);
const lamp = { amount: 1900, currency: 'eur', metadata: { order: '7' }, confirm: true };

/** Over https to `paymentService()`, with signed webhooks. */
await exchange({
  serve() {
    const events = [];
    createServer(async (request, response) => {
      const signature = request.headers['stripe-signature'];
      if (signature)
        events.push(stripe.webhooks.constructEvent(await text(request), signature, 'whsec_test').type);
      response.end(JSON.stringify(events));
    }).listen(8080);
  },
  async runClient() {
    const pay = (card, options) => stripe.paymentIntents.create({ ...lamp, payment_method: card }, options);
    const paid = await pay('pm_card_visa', { idempotencyKey: 'order-7' });
    assert.deepEqual([paid.status, paid.amount_received, paid.metadata], ['succeeded', 1900, { order: '7' }]);
    const [again, refund, held] = await Promise.all([
      pay('pm_card_visa', { idempotencyKey: 'order-7' }),
      stripe.refunds.create({ payment_intent: paid.id, amount: 900 }),
      stripe.paymentIntents.create({ ...lamp, payment_method: 'pm_card_visa', capture_method: 'manual' }),
      assert.rejects(pay('pm_card_amex', { idempotencyKey: 'order-7' }), { type: 'StripeIdempotencyError' }),
      assert.rejects(pay('pm_card_chargeDeclined'), { type: 'StripeCardError', code: 'card_declined' }),
      assert.rejects(stripe.customers.retrieve('cus_9'), { code: 'resource_missing' }),
    ]);
    assert.deepEqual(
      [again.id, refund.charge, held.status],
      [paid.id, paid.latest_charge, 'requires_capture'],
    );
    assert.equal(
      (await stripe.paymentIntents.capture(held.id, { amount_to_capture: 500 })).amount_received,
      500,
    );
    const charges = await stripe.charges.list({ limit: 2 }).autoPagingToArray({ limit: 10 });
    assert.deepEqual(
      charges.map((charge) => charge.amount_captured - charge.amount_refunded).sort(),
      [0, 1000, 500],
    );
    const events = async () => (await fetch('http://server:8080')).json();
    while (!(await events()).includes('payment_intent.succeeded')) await wait(200);
  },
});
