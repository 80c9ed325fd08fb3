import type { Route, Routes, ServiceRequest } from '../routes.ts';
import type { Charge, Customer, Metadata, PaymentIntent, PaymentState, Refund } from './payment-objects.ts';

type Request = ServiceRequest<PaymentState>;

/** The request is answered with an error. */
class Rejection extends Error {
  readonly status: number;
  readonly details: object;

  constructor(status: number, message: string, details: object) {
    super(message);
    this.status = status;
    this.details = details;
  }
}

const invalid = (code: string, message: string, status = 400): Rejection =>
  new Rejection(status, message, { type: 'invalid_request_error', code });

const declined = (details: object): Rejection =>
  new Rejection(402, 'The card was declined.', { type: 'card_error', code: 'card_declined', ...details });

function field({ body }: Request, name: string): string | null {
  const value: unknown = Reflect.get(Object(body), name);
  return ['string', 'number', 'boolean'].includes(typeof value) ? String(value) : null;
}

function needed(request: Request, name: string): string {
  const value = field(request, name);
  if (value === null) throw invalid('parameter_missing', `The parameter ${name} is missing.`);
  return value;
}

/** `most`: what is left, and meant if the request names no amount. */
function amountOf(request: Request, name: string, most?: number): number {
  const amount = Number(most === undefined ? needed(request, name) : (field(request, name) ?? most));
  if (!Number.isInteger(amount) || amount < 1)
    throw invalid('parameter_invalid_integer', `The parameter ${name} must be a positive integer.`);
  if (amount > (most ?? amount)) throw invalid('amount_too_large', `Only ${String(most)} is left.`);
  return amount;
}

function made(request: Request, prefix: string): { id: string; created: number; metadata: Metadata } {
  const { metadata } = Object(request.body) as { readonly metadata?: Metadata };
  return { id: request.id(prefix), created: Math.floor(request.now / 1000), metadata: { ...metadata } };
}

function find<T extends { readonly id: string }>(all: readonly T[], id: string | null | undefined): T {
  const found = all.find((each) => each.id === id);
  if (found === undefined) throw invalid('resource_missing', `There is no such object: ${String(id)}`, 404);
  return found;
}

/** The newest first, a page at a time. */
function listOf(all: readonly { readonly id: string }[], { query, path }: Request): object {
  const filters = ['customer', 'payment_intent', 'charge', 'email'].filter((name) => name in query);
  const chosen = all
    .filter((each) => filters.every((name) => Reflect.get(each, name) === query[name]))
    .reverse();
  const from = chosen.findIndex(({ id }) => id === query['starting_after']) + 1;
  const end = from + Number(query['limit'] ?? 10);
  return { object: 'list', url: path, data: chosen.slice(from, end), has_more: end < chosen.length };
}

function announce({ webhook, id, now }: Request, type: string, object: object): void {
  webhook({ id: id('evt_'), type, object: 'event', created: Math.floor(now / 1000), data: { object } });
}

function termsOf(request: Request): Pick<Charge, 'amount' | 'currency' | 'customer' | 'description'> {
  return {
    amount: amountOf(request, 'amount'),
    currency: needed(request, 'currency'),
    customer: field(request, 'customer'),
    description: field(request, 'description'),
  };
}

/** Cards whose names say so are declined, as `pm_card_chargeDeclined` is. */
function charge(request: Request, card: string, captures: boolean, intent?: PaymentIntent): Charge {
  const { amount, currency, customer, description } = intent ?? termsOf(request);
  const paid = !/declined/i.test(card);
  const result: Charge = {
    ...made(request, 'ch_'),
    ...(intent !== undefined && { metadata: intent.metadata }),
    object: 'charge',
    amount,
    currency,
    status: paid ? 'succeeded' : 'failed',
    paid,
    customer,
    description,
    payment_intent: intent?.id ?? null,
    captured: paid && captures,
    amount_captured: paid && captures ? amount : 0,
    amount_refunded: 0,
    refunded: false,
  };
  request.state.charges.push(result);
  announce(request, `charge.${result.status}`, result);
  return result;
}

function expectStatus(intent: PaymentIntent, ...allowed: readonly PaymentIntent['status'][]): void {
  if (!allowed.includes(intent.status))
    throw invalid('payment_intent_unexpected_state', `The payment intent has the status ${intent.status}.`);
}

function confirm(request: Request, intent: PaymentIntent): PaymentIntent {
  expectStatus(intent, 'requires_payment_method', 'requires_confirmation');
  const card = field(request, 'payment_method') ?? intent.payment_method ?? needed(request, 'payment_method');
  const { id, paid, captured, amount_captured } = charge(
    request,
    card,
    intent.capture_method !== 'manual',
    intent,
  );
  intent.latest_charge = id;
  intent.payment_method = paid ? card : null;
  intent.amount_received = amount_captured;
  intent.status = captured ? 'succeeded' : paid ? 'requires_capture' : 'requires_payment_method';
  const event = captured ? 'succeeded' : paid ? 'amount_capturable_updated' : 'payment_failed';
  announce(request, `payment_intent.${event}`, intent);
  if (!paid) throw declined({ charge: id, payment_intent: intent });
  return intent;
}

const intentOf = ({ state, params }: Request): PaymentIntent => find(state.paymentIntents, params['id']);

/** What each route answers with, unless it throws. */
const ACTIONS: Readonly<Record<string, (request: Request) => object>> = {
  'POST /v1/customers'(request) {
    const [email, name] = [field(request, 'email'), field(request, 'name')];
    const customer: Customer = { ...made(request, 'cus_'), object: 'customer', email, name };
    request.state.customers.push(customer);
    announce(request, 'customer.created', customer);
    return customer;
  },
  'POST /v1/charges'(request) {
    const result = charge(request, field(request, 'source') ?? '', true);
    if (!result.paid) throw declined({ charge: result.id });
    return result;
  },
  'POST /v1/payment_intents'(request) {
    const terms = termsOf(request);
    const confirms = field(request, 'confirm') === 'true';
    const card = confirms ? needed(request, 'payment_method') : field(request, 'payment_method');
    const own = made(request, 'pi_');
    const intent: PaymentIntent = {
      ...own,
      object: 'payment_intent',
      ...terms,
      status: card === null ? 'requires_payment_method' : 'requires_confirmation',
      client_secret: `${own.id}_secret`,
      capture_method: field(request, 'capture_method') ?? 'automatic',
      payment_method: card,
      amount_received: 0,
      latest_charge: null,
    };
    request.state.paymentIntents.push(intent);
    announce(request, 'payment_intent.created', intent);
    return confirms ? confirm(request, intent) : intent;
  },
  'POST /v1/payment_intents/{id}/confirm': (request) => confirm(request, intentOf(request)),
  'POST /v1/payment_intents/{id}/capture'(request) {
    const intent = intentOf(request);
    expectStatus(intent, 'requires_capture');
    const held = find(request.state.charges, intent.latest_charge);
    held.amount_captured = amountOf(request, 'amount_to_capture', intent.amount);
    held.captured = true;
    intent.amount_received = held.amount_captured;
    intent.status = 'succeeded';
    announce(request, 'charge.captured', held);
    announce(request, 'payment_intent.succeeded', intent);
    return intent;
  },
  'POST /v1/payment_intents/{id}/cancel'(request) {
    const intent = intentOf(request);
    expectStatus(intent, 'requires_payment_method', 'requires_confirmation', 'requires_capture');
    intent.status = 'canceled';
    announce(request, 'payment_intent.canceled', intent);
    return intent;
  },
  'POST /v1/refunds'(request) {
    const { charges, paymentIntents, refunds } = request.state;
    const id =
      field(request, 'charge') ?? find(paymentIntents, needed(request, 'payment_intent')).latest_charge;
    const paid = find(charges, id);
    if (paid.refunded) throw invalid('charge_already_refunded', `${paid.id} has been refunded.`);
    if (!paid.captured) throw invalid('charge_not_refundable', `${paid.id} has not been captured.`);
    const amount = amountOf(request, 'amount', paid.amount_captured - paid.amount_refunded);
    const refund: Refund = {
      ...made(request, 're_'),
      object: 'refund',
      amount,
      currency: paid.currency,
      status: 'succeeded',
      charge: paid.id,
      payment_intent: paid.payment_intent,
    };
    refunds.push(refund);
    paid.amount_refunded += amount;
    paid.refunded = paid.amount_refunded === paid.amount_captured;
    announce(request, 'refund.created', refund);
    announce(request, 'charge.refunded', paid);
    return refund;
  },
  ...reading('customers', 'customers'),
  ...reading('payment_intents', 'paymentIntents'),
  ...reading('charges', 'charges'),
  ...reading('refunds', 'refunds'),
};

function reading(path: string, kind: keyof PaymentState): Record<string, (request: Request) => object> {
  return {
    [`GET /v1/${path}`]: (request) => listOf(request.state[kind], request),
    [`GET /v1/${path}/{id}`]: ({ state, params }) => find<{ id: string }>(state[kind], params['id']),
  };
}

function routeOf(action: (request: Request) => object): Route<PaymentState> {
  return (request) => {
    try {
      return { body: action(request) };
    } catch (error) {
      if (!(error instanceof Rejection)) throw error;
      return { status: error.status, body: { error: { ...error.details, message: error.message } } };
    }
  };
}

/** The part of Stripe's API that takes and returns money. */
export const PAYMENT_ROUTES: Routes<PaymentState> = Object.fromEntries(
  Object.entries(ACTIONS).map(([name, action]) => [name, routeOf(action)]),
);
