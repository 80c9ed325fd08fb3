import { parseForm } from '../content.ts';
import { UnknownOperation } from '../not-simulated.ts';
import type { RefuseParameter } from '../not-simulated.ts';
import type { Route, Routes } from '../routes.ts';
import { ApiError, find } from './errors.ts';
import { LIST_PARAMETERS, pageOf } from './lists.ts';
import * as operations from './operations.ts';
import type { PaymentRequest } from './parameters.ts';
import type { PaymentState } from './payment-objects.ts';
import { expansionsOf, render } from './responses.ts';

interface Endpoint {
  /**
   * Executes the request and returns the response object.
   *
   * @throws {ApiError} if the request is rejected
   */
  readonly execute: (request: PaymentRequest) => object;
  /** The parameters that the endpoint implements, in addition to `expand`. */
  readonly implemented: readonly string[];
  /**
   * The parameters that are accepted and ignored, because they change no amount, status or event of a card
   * payment.
   */
  readonly inert?: readonly string[];
}

const TERMS = ['amount', 'currency', 'customer', 'description', 'metadata'];
const RECEIPT = ['receipt_email', 'shipping', 'statement_descriptor', 'statement_descriptor_suffix'];
const CONFIRMATION = [
  'payment_method',
  'capture_method',
  'off_session',
  'error_on_requires_action',
  'return_url',
];
const CHECKOUT = [
  ...['automatic_payment_methods', 'payment_method_types', 'allowed_payment_method_types'],
  ...['payment_method_configuration', 'setup_future_usage', 'use_stripe_sdk', 'radar_options', ...RECEIPT],
];

const ENDPOINTS: Readonly<Record<string, Endpoint>> = {
  'POST /v1/customers': {
    execute: operations.createCustomer,
    implemented: ['email', 'name', 'metadata', 'source'],
    inert: [
      ...['address', 'business_name', 'description', 'individual_name', 'invoice_prefix', 'invoice_settings'],
      ...['payment_method', 'phone', 'preferred_locales', 'shipping', 'tax', 'tax_exempt', 'tax_id_data'],
    ],
  },
  'POST /v1/charges': {
    execute: operations.createCharge,
    implemented: [...TERMS, 'source', 'capture'],
    inert: [...RECEIPT, 'radar_options', 'transfer_group'],
  },
  'POST /v1/charges/{id}/capture': {
    execute: operations.captureCharge,
    implemented: ['amount'],
    inert: RECEIPT,
  },
  'POST /v1/payment_intents': {
    execute: operations.createIntent,
    implemented: [...TERMS, ...CONFIRMATION, 'confirm'],
    inert: [...CHECKOUT, 'confirmation_method', 'transfer_group'],
  },
  'POST /v1/payment_intents/{id}/confirm': {
    execute: operations.confirmIntent,
    implemented: CONFIRMATION,
    inert: CHECKOUT,
  },
  'POST /v1/payment_intents/{id}/capture': {
    execute: operations.captureIntent,
    implemented: ['amount_to_capture', 'metadata'],
    inert: RECEIPT,
  },
  'POST /v1/payment_intents/{id}/cancel': {
    execute: operations.cancelIntent,
    implemented: [],
    inert: ['cancellation_reason'],
  },
  'POST /v1/refunds': {
    execute: operations.createRefund,
    implemented: ['charge', 'payment_intent', 'amount', 'metadata'],
    inert: ['reason', 'instructions_email'],
  },
  ...readEndpoints('customers', 'customers', ['email']),
  ...readEndpoints('payment_intents', 'paymentIntents', ['customer']),
  ...readEndpoints('charges', 'charges', ['customer', 'payment_intent']),
  ...readEndpoints('refunds', 'refunds', ['charge', 'payment_intent']),
};

function readEndpoints(
  path: string,
  kind: keyof PaymentState,
  filters: readonly string[],
): Record<string, Endpoint> {
  return {
    [`GET /v1/${path}`]: {
      execute: (request) => pageOf(request.state[kind], filters, request),
      implemented: [...LIST_PARAMETERS, ...filters],
    },
    [`GET /v1/${path}/{id}`]: {
      execute: ({ state, params }) => find<{ id: string }>(state[kind], params['id']),
      implemented: [],
      inert: ['client_secret'],
    },
  };
}

function routeOf(
  { execute, implemented, inert = [] }: Endpoint,
  refuse: RefuseParameter,
): Route<PaymentState> {
  const known = new Set(['expand', ...implemented, ...inert]);
  return (received) => {
    // A search is an endpoint of its own, not the object with this id.
    if (received.params['id'] === 'search') throw new UnknownOperation();
    const body: unknown = received.body;
    const parameters = { ...parseForm(received.search ?? ''), ...(typeof body === 'object' && body) };
    for (const name of Object.keys(parameters)) if (!known.has(name)) refuse(name);
    const request = { ...received, parameters };
    try {
      const expansions = expansionsOf(request, refuse);
      return { body: render(execute(request), request.state, expansions) };
    } catch (error) {
      if (!(error instanceof ApiError)) throw error;
      return { status: error.status, body: { error: { ...error.details, message: error.message } } };
    }
  };
}

/** Returns the routes for the part of Stripe's API that handles payments and refunds. */
export function paymentRoutes(refuse: RefuseParameter): Routes<PaymentState> {
  return Object.fromEntries(Object.entries(ENDPOINTS).map(([name, each]) => [name, routeOf(each, refuse)]));
}
