import { describe, expect, it } from 'vitest';
import { parameterRefusal } from '../not-simulated.ts';
import { routeCaller } from '../testing/call-routes.ts';
import type { PaymentState } from './payment-objects.ts';
import { paymentRoutes } from './payment-routes.ts';

const FORM = { 'content-type': 'application/x-www-form-urlencoded' };
const PRICE = 'amount=500&currency=usd';
const CHARGE = `${PRICE}&source=tok_visa`;
const PAY = `${PRICE}&confirm=true&payment_method=`;

function payments(ignored: string[] = []) {
  const state: PaymentState = { customers: [], paymentIntents: [], charges: [], refunds: [] };
  const mock = routeCaller(paymentRoutes(parameterRefusal('test', ignored)), state);
  const post = (path: string, form = '') => mock.call(`POST /v1/${path}`, form, FORM);
  return Object.assign(mock, { post, get: (path: string) => mock.call(`GET /v1/${path}`) });
}

it.each([
  ['payment_intents', 'amount=49&currency=USD', 'amount_too_small', 'amount'],
  ['charges', 'amount=29&currency=gbp&source=tok_visa', 'amount_too_small', 'amount'],
  ['payment_intents', 'amount=100000000&currency=eur', 'amount_too_large', 'amount'],
  ['payment_intents', `${PAY}4000000000000002`, 'resource_missing', 'payment_method'],
  ['payment_intents', 'amount=5.5&currency=eur', 'parameter_invalid_integer', 'amount'],
  ['payment_intents', 'amount=500&currency=euro', 'parameter_invalid', 'currency'],
  ['payment_intents', `${PRICE}&customer=cus_9`, 'resource_missing', 'customer'],
  ['payment_intents', `${PRICE}&capture_method=later`, 'parameter_invalid', 'capture_method'],
  ['payment_intents', `${PRICE}&off_session=true`, 'parameter_invalid', 'off_session'],
  ['charges', PRICE, 'parameter_missing', 'source'],
  ['charges', `${CHARGE}&metadata[cart]=${'x'.repeat(501)}`, 'parameter_invalid', 'metadata'],
  ['customers', 'metadata[cart][item]=1', 'parameter_invalid', 'metadata'],
  ['refunds', 'charge=ch_9', 'resource_missing', 'charge'],
])('rejects a POST to %s with the invalid form %.60s, without any effect', (path, form, code, param) => {
  const { post, state, webhooks } = payments();
  expect(post(path, form)).toMatchObject({ status: 400, body: { error: { code, param } } });
  expect([state.customers, state.paymentIntents, state.charges, state.refunds, webhooks].flat()).toEqual([]);
});

describe('an unimplemented parameter', () => {
  it.each([
    ['transfer_data[destination]=acct_1', 'transfer_data'],
    ['expand[0]=balance_transaction', 'expand'],
  ])('such as %s is reported before the request has an effect, unless it is ignored', (extra, parameter) => {
    const { post, state } = payments();
    expect(() => post('charges', `${CHARGE}&${extra}`)).toThrow(expect.objectContaining({ parameter }));
    expect(state.charges).toEqual([]);
    expect(payments([parameter]).post('charges', `${CHARGE}&${extra}`).status).toBe(200);
  });

  it('is accepted if it changes no result', () => {
    const form = `${PAY}pm_card_visa&automatic_payment_methods[enabled]=true&receipt_email=a@example.com`;
    expect(payments().post('payment_intents', form).body).toMatchObject({ status: 'succeeded' });
  });
});

describe('a card', () => {
  it('that needs authentication is not charged, and the payment waits for another card', () => {
    const { post, state, webhooks } = payments();
    const waiting = { status: 'requires_action', next_action: { type: 'use_stripe_sdk' } };
    expect(post('payment_intents', `${PAY}pm_card_authenticationRequired`).body).toMatchObject(waiting);
    expect(webhooks.at(-1)).toMatchObject({
      type: 'payment_intent.requires_action',
      data: { object: waiting },
    });
    expect(state.charges).toEqual([]);
    const paid = post('payment_intents/pi_1/confirm', 'payment_method=pm_card_visa');
    expect(paid.body).toMatchObject({ status: 'succeeded', next_action: null, amount_received: 500 });
  });

  it.each([
    ['pm_card_threeDSecure2Required&off_session=true', 'authentication_required', 'authentication_required'],
    ['pm_card_chargeDeclinedInsufficientFunds', 'card_declined', 'insufficient_funds'],
    ['pm_card_chargeDeclinedExpiredCard', 'expired_card', 'expired_card'],
    ['pm_card_chargeDeclined', 'card_declined', 'generic_decline'],
  ])('with the test token %s is declined', (card, code, decline_code) => {
    const payment_intent = { status: 'requires_payment_method', last_payment_error: { code } };
    expect(payments().post('payment_intents', PAY + card)).toMatchObject({
      status: 402,
      body: { error: { code, decline_code, payment_intent } },
    });
  });

  it('of a customer is charged if the request names none', () => {
    const { post } = payments();
    for (const form of ['source=tok_visa', 'source=tok_chargeCustomerFail', '']) post('customers', form);
    const statuses = [1, 2, 3].map((number) => post('charges', `${PRICE}&customer=cus_${number}`).status);
    expect(statuses).toEqual([200, 402, 402]);
  });
});

it('holds a charge until it is captured or released', () => {
  const { post } = payments();
  for (const id of ['ch_1', 'ch_2'])
    expect(post('charges', `${CHARGE}&capture=false`).body).toMatchObject({ id, amount_captured: 0 });
  expect(post('charges/ch_1/capture', 'amount=300').body).toMatchObject({
    captured: true,
    amount_captured: 300,
  });
  expect(post('charges/ch_1/capture').body).toMatchObject({ error: { code: 'charge_already_captured' } });
  expect(post('refunds', 'charge=ch_2&amount=100').status).toBe(400);
  expect(post('refunds', 'charge=ch_2').body).toMatchObject({ amount: 500 });
  expect(post('charges/ch_2/capture').body).toMatchObject({ error: { code: 'charge_already_refunded' } });
});

it.each([
  ['limit=2', [5, 4], true],
  ['limit=2&starting_after=ch_3', [2, 1], false],
  ['limit=2&ending_before=ch_1', [3, 2], true],
  ['ending_before=ch_5', [], false],
  ['created[gt]=2&created[lte]=4', [4, 3], false],
  ['created=2', [2], false],
  ['customer=cus_1', [], false],
])('returns the matching page of charges for the list query %s', (query, numbers, has_more) => {
  const mock = payments();
  for (mock.now = 1000; mock.now <= 5000; mock.now += 1000) mock.post('charges', CHARGE);
  const data = numbers.map((number) => ({ id: `ch_${number}` }));
  expect(mock.get(`charges?${query}`).body).toMatchObject({ data, has_more });
});

it('expands nested references in objects and lists without changing the state', () => {
  const { post, get, state } = payments();
  post('customers', 'name=Ann');
  const form = `${PAY}pm_card_visa&customer=cus_1&expand[0]=latest_charge.customer`;
  expect(post('payment_intents', form).body).toMatchObject({
    customer: 'cus_1',
    latest_charge: { customer: { name: 'Ann' } },
  });
  expect(get('charges?expand[]=data.customer&expand[]=data.payment_intent').body).toMatchObject({
    data: [{ customer: { id: 'cus_1' }, payment_intent: { id: 'pi_1' } }],
  });
  expect(state.paymentIntents[0]?.latest_charge).toBe('ch_1');
});

it('takes a payment through a decline, a hold, a partial capture and two refunds, with their events', () => {
  const { post, get, state, webhooks } = payments();
  const step = (path: string, form = '') => {
    const { status, error } = post(path, form).body as { status?: string; error?: { code: string } };
    return [
      status ?? error?.code,
      ...webhooks.splice(0).map((event) => (event as { type: string }).type),
    ].join(' ');
  };
  const steps = [
    [
      'payment_intents',
      `${PRICE}&metadata[a]=1&metadata[b]=&off_session=false`,
      'requires_payment_method payment_intent.created',
    ],
    ['payment_intents/pi_1/capture', '', 'payment_intent_unexpected_state'],
    [
      'payment_intents/pi_1/confirm',
      'payment_method=declined&capture_method=manual',
      'card_declined charge.failed payment_intent.payment_failed',
    ],
    ['payment_intents/pi_1/confirm', 'payment_method=', 'parameter_missing'],
    [
      'payment_intents/pi_1/confirm',
      'payment_method=visa',
      'requires_capture charge.succeeded payment_intent.amount_capturable_updated',
    ],
    ['charges/ch_2/capture', '', 'charge_invalid_parameter'],
    ['refunds', 'payment_intent=pi_1', 'charge_not_refundable'],
    [
      'payment_intents/pi_1/capture',
      'amount_to_capture=300&metadata[c]=2',
      'succeeded charge.captured payment_intent.succeeded',
    ],
    ['payment_intents/pi_1/cancel', '', 'payment_intent_unexpected_state'],
    ['refunds', 'payment_intent=pi_1&amount=0', 'parameter_invalid_integer'],
    ['refunds', 'payment_intent=pi_1&amount=1', 'succeeded refund.created charge.refunded'],
    ['refunds', 'charge=ch_2&amount=300', 'amount_too_large'],
    ['refunds', 'charge=ch_2', 'succeeded refund.created charge.refunded'],
    ['refunds', 'charge=ch_2', 'charge_already_refunded'],
    [
      'payment_intents',
      'amount=50&currency=usd&payment_method=visa',
      'requires_confirmation payment_intent.created',
    ],
    ['payment_intents/pi_2/cancel', '', 'canceled payment_intent.canceled'],
    ['charges', `${PRICE}&source=declined`, 'card_declined charge.failed'],
    ['charges/ch_3/capture', '', 'charge_invalid_parameter'],
    ['refunds', 'charge=ch_3', 'charge_not_refundable'],
  ];
  expect(steps.map(([path = '', form]) => [path, form, step(path, form)])).toEqual(steps);
  expect(state.paymentIntents[0]?.metadata).toEqual({ a: '1', c: '2' });
  expect(state.charges.map(({ amount_captured }) => amount_captured)).toEqual([0, 300, 0]);
  expect(get('refunds?charge=ch_2').body).toMatchObject({ data: [{ amount: 299 }, { amount: 1 }] });
});

it.each<[string, number, string | undefined]>([
  ['charges/none', 404, 'resource_missing'],
  ['charges?limit=x', 400, 'parameter_invalid_integer'],
  ['charges?starting_after=a&ending_before=b', 400, 'parameters_exclusive'],
  ...['created[eq]=1', 'created=x', 'expand=customer', 'expand[]=a.b.c.d.e'].map(
    (query): [string, number, string] => [`charges?${query}`, 400, 'parameter_invalid'],
  ),
])('rejects a GET of %s', (path, expectedStatus, code) => {
  const { status, body } = payments().get(path);
  expect(status).toBe(expectedStatus);
  expect((body as { error: { code?: string } }).error.code).toBe(code);
});

it.each([
  [0, 200],
  [1, 400],
])('responds to metadata that exceeds its limits by %i with %i', (more, status) => {
  const keys = Array.from({ length: 50 + more }, (_, at) => `metadata[k${at}]=1`).join('&');
  const forms = [keys, `metadata[${'k'.repeat(40 + more)}]=1`, `metadata[k]=${'v'.repeat(500 + more)}`];
  expect(forms.map((form) => payments().post('customers', form).status)).toEqual([status, status, status]);
});

it('returns whole objects, and sends them in its events', () => {
  const mock = Object.assign(payments(), { now: 5999 });
  const common = { created: 5, metadata: { a: '1' } };
  const terms = { ...common, amount: 500, currency: 'usd', customer: 'cus_1', description: 'Tea' };
  const customer = {
    ...common,
    id: 'cus_1',
    object: 'customer',
    email: 'a@b',
    name: null,
    default_source: null,
  };
  expect(mock.post('customers', 'email=a@b&metadata[a]=1').body).toEqual(customer);
  expect(mock.webhooks).toEqual([
    { id: 'evt_1', type: 'customer.created', object: 'event', created: 5, data: { object: customer } },
  ]);
  mock.post('payment_intents', `${PRICE}&payment_method=visa&customer=cus_1&description=Tea&metadata[a]=1`);
  expect(mock.post('payment_intents/pi_1/confirm', 'expand[]=latest_charge').body).toEqual({
    ...terms,
    id: 'pi_1',
    object: 'payment_intent',
    status: 'succeeded',
    client_secret: 'pi_1_secret',
    capture_method: 'automatic',
    payment_method: 'visa',
    amount_received: 500,
    last_payment_error: null,
    next_action: null,
    latest_charge: {
      ...terms,
      id: 'ch_1',
      object: 'charge',
      status: 'succeeded',
      paid: true,
      payment_intent: 'pi_1',
      captured: true,
      amount_captured: 500,
      amount_refunded: 0,
      refunded: false,
    },
  });
});

it.each<[string, object, object]>([
  ['charges', { amount: 99_999_999, capture: false }, { amount: 99_999_999, captured: false }],
  ['charges', { amount: 1e9, currency: 'idr' }, { amount_captured: 1e9 }],
  ['charges', { description: {}, metadata: { a: 1 } }, { description: null, metadata: { a: '1' } }],
  ['charges', { customer: 'cus_1', source: '' }, { error: { code: 'missing' } }],
  [
    'charges',
    { customer: 'cus_1', expand: ['customer.customer.customer.customer'] },
    { customer: { id: 'cus_1' } },
  ],
  [
    'charges',
    { source: 'threeDSecureRequired' },
    { error: { code: 'authentication_required', charge: 'ch_1' } },
  ],
  ['payment_intents', { payment_method: '' }, { error: { code: 'parameter_missing' } }],
  ['payment_intents', { return_url: 'a', off_session: false }, { next_action: { type: 'redirect_to_url' } }],
  [
    'payment_intents',
    { error_on_requires_action: true },
    { error: { payment_intent: { payment_method: null } } },
  ],
])('handles a POST to %s with the JSON parameters %j', (path, parameters, expected) => {
  const { call, post } = payments();
  post('customers');
  const card =
    path === 'charges' ? { source: 'visa' } : { confirm: true, payment_method: 'threeDSecureRequired' };
  const body = JSON.stringify({ amount: 500, currency: 'usd', ...card, ...parameters });
  expect(call(`POST /v1/${path}`, body, { 'content-type': 'application/json' }).body).toMatchObject(expected);
});

it.each(['customer.data', 'data.fees'])('does not simulate the expansion of %s', (path) => {
  expect(() => payments().get(`charges?expand[]=${path}`)).toThrow(`expand: ${path}`);
});

it.each([
  ['', 10],
  ['limit=0', 1],
  ['limit=101', 100],
  ['created[lt]=3', 3],
  ['customer=cus_1&payment_intent=pi_1', 0],
])('limits the list for the query %j to %i charges', (query, length) => {
  const mock = payments();
  mock.post('customers');
  for (mock.now = 0; mock.now <= 100_000; mock.now += 1000) mock.post('charges', `${CHARGE}&customer=cus_1`);
  expect(mock.get(`charges?${query}`).body).toHaveProperty('data.length', length);
});
