import Redis from 'ioredis';
import { createTransport } from 'nodemailer';
import { isFixed, serve } from './serve.mjs';
import { connect } from './sql.mjs';

const { query, transaction } = await connect();
const cache = new Redis('redis://cache').on('error', () => {});
const mail = createTransport('smtp://mail:587');

serve({
  async 'POST /orders/:id/pay'(_body, id) {
    if ((await query('select 1 from orders where id = ? and paid', id)).length > 0) return 409;
    const { ok } = await fetch('https://api.stripe.com/v1/payment_intents', {
      method: 'POST',
      headers: { authorization: 'Bearer sk_test', ...(isFixed && { 'idempotency-key': `order-${id}` }) },
      body: new URLSearchParams({
        amount: '500',
        currency: 'eur',
        confirm: 'true',
        payment_method: 'pm_card_visa',
      }),
    });
    if (!ok) return 502;
    return (await query('update orders set paid = true where id = ? and not paid returning id', id)).length >
      0
      ? 200
      : 409;
  },
  'POST /hooks': ({ id, type }) =>
    transaction(async (run) => {
      if (type !== 'payment_intent.succeeded') return 200;
      const isNew =
        (await run('insert into handled values (?) on conflict do nothing returning id', id)).length > 0;
      if (isNew || !isFixed) await run('update orders set points = points + 5');
      return 200;
    }),
  async 'POST /likes'() {
    if (isFixed) await cache.incr('likes');
    else await cache.set('likes', Number(await cache.get('likes')) + 1);
    return 200;
  },
  async 'POST /orders/:id/remind'(_body, id) {
    const due = isFixed
      ? await query('update orders set reminded = true where id = ? and not reminded returning id', id)
      : await query('select id from orders where id = ? and not reminded', id);
    if (due.length === 0) return 200;
    await mail.sendMail({
      from: 'shop@shop.example',
      to: 'ann@shop.example',
      subject: `Order ${id}`,
      text: 'Please pay.',
    });
    if (!isFixed) await query('update orders set reminded = true where id = ?', id);
    return 200;
  },
});
