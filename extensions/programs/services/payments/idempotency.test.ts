import { expect, it } from 'vitest';
import { MINUTE } from '../../../../sim/index.ts';
import { serviceNode } from '../http-service.ts';
import { withService } from '../testing/with-service.ts';
import { STRIPE_KEYS } from './idempotency.ts';
import { paymentService } from './payment-service.ts';

const PRICE = 'amount=500&currency=usd';

it('stores the result of a request from the time that it is executed', () =>
  withService(paymentService({ faults: [] }), async (ask) => {
    const charge = async (key: string, body: string): Promise<unknown> => {
      const headers = { 'content-type': 'application/x-www-form-urlencoded', 'idempotency-key': key };
      const response = await ask('https://api.stripe.com/v1/charges', { method: 'POST', headers, body });
      const { id, error } = response.body as { id?: string; error?: { type: string } };
      return id ?? error?.type;
    };
    expect(await charge('a', 'amount=500&source=tok_visa')).toBe('invalid_request_error');
    const first = await charge('a', `${PRICE}&source=tok_visa`);
    expect(first).toMatch(/^ch_/);
    expect(await charge('a', `source=tok_visa&${PRICE}`)).toBe(first);

    expect(await charge('b', `${PRICE}&source=tok_chargeDeclined`)).toBe('card_error');
    expect(await charge('b', `${PRICE}&source=tok_visa`)).toBe('idempotency_error');
    expect(await charge('c'.repeat(256), `${PRICE}&source=tok_visa`)).toBe('invalid_request_error');
  }));

it('forgets a key after its lifetime', () => {
  const node = serviceNode('test', {
    routes: { 'POST /a': ({ id }) => ({ body: id() }) },
    faults: [],
    idempotencyKey: 'key',
    keyRules: { ...STRIPE_KEYS, lifetime: MINUTE },
  });
  return withService(node, async (ask, world) => {
    const ids: unknown[] = [];
    for (let times = 0; times < 3; times += 1) {
      ids.push(Number((await ask('http://api/a', { method: 'POST', headers: { key: 'k' } })).body));
      await world.sleep('40s');
    }
    expect(ids).toEqual([1, 1, 2]);
  });
});

it('accepts keys of up to 255 characters, for a day', () => {
  expect([255, 256].map((length) => STRIPE_KEYS.refuse('k'.repeat(length))?.status)).toEqual([
    undefined,
    400,
  ]);
  expect(STRIPE_KEYS.lifetime).toBe(1440 * MINUTE);
});

it.each([
  [undefined, false],
  ['amount_too_large', false],
  ['charge_already_captured', true],
])('stores an error with the code %s: %s', (code, isStored) => {
  const bytes = Buffer.from(JSON.stringify({ error: { code } }));
  expect(STRIPE_KEYS.isStored({ status: 400, headers: {}, bytes })).toBe(isStored);
});
