import { AUTHENTICATION_REQUIRED, cardId, declineOf, needsAuthentication } from './cards.ts';
import type { Decline } from './cards.ts';
import { ApiError, find, invalidRequestError } from './errors.ts';
import { amountOf, metadataOf, oneOf, optional, priceOf, required } from './parameters.ts';
import type { PaymentRequest } from './parameters.ts';
import type { Charge, Customer, Metadata, PaymentIntent, Refund } from './payment-objects.ts';
import { emit, render } from './responses.ts';

type PaymentTerms = Pick<Charge, 'amount' | 'currency' | 'customer' | 'description' | 'metadata'>;

const CAPTURE_METHODS = ['automatic', 'automatic_async', 'manual'] as const;

/** Handles `POST /v1/customers`. */
export function createCustomer(request: PaymentRequest): Customer {
  const metadata = metadataOf(request);
  const customer: Customer = {
    ...newObjectFields(request, 'cus_', metadata),
    object: 'customer',
    email: optional(request, 'email'),
    name: optional(request, 'name'),
    default_source: cardId(optional(request, 'source'), 'source'),
  };
  request.state.customers.push(customer);
  emit(request, 'customer.created', customer);
  return customer;
}

/**
 * Handles `POST /v1/charges`. This endpoint cannot prompt the customer, so it declines cards that require 3-D
 * Secure.
 */
export function createCharge(request: PaymentRequest): Charge {
  const terms = termsOf(request);
  const captures = oneOf(request, 'capture', ['true', 'false']) === 'true';
  const card =
    terms.customer === null
      ? cardId(required(request, 'source'), 'source')
      : (cardId(optional(request, 'source'), 'source') ??
        find(request.state.customers, terms.customer).default_source);
  if (card === null)
    throw new ApiError(402, 'The customer has no card.', { type: 'card_error', code: 'missing' });
  const decline = needsAuthentication(card) ? AUTHENTICATION_REQUIRED : declineOf(card);
  const result = charge(request, terms, { decline, captures, intent: null });
  if (decline !== null) throw cardDeclinedError(decline, { charge: result.id });
  return result;
}

/** Handles `POST /v1/charges/{id}/capture`. */
export function captureCharge(request: PaymentRequest): Charge {
  const held = find(request.state.charges, request.params['id']);
  if (held.payment_intent !== null)
    throw invalidRequestError(
      'charge_invalid_parameter',
      `Capture the payment intent ${held.payment_intent} instead.`,
    );
  if (held.captured) throw invalidRequestError('charge_already_captured', `${held.id} has been captured.`);
  if (held.refunded) throw invalidRequestError('charge_already_refunded', `${held.id} has been refunded.`);
  if (!held.paid) throw invalidRequestError('charge_invalid_parameter', `${held.id} has failed.`);
  capture(request, held, amountOf(request, 'amount', held.amount));
  return held;
}

/** Handles `POST /v1/payment_intents`. */
export function createIntent(request: PaymentRequest): PaymentIntent {
  const terms = termsOf(request);
  const captureMethod = oneOf(request, 'capture_method', CAPTURE_METHODS);
  const confirms = oneOf(request, 'confirm', ['false', 'true']) === 'true';
  const card = confirms
    ? cardId(required(request, 'payment_method'), 'payment_method')
    : cardId(optional(request, 'payment_method'), 'payment_method');
  const onlyWithConfirm = ['off_session', 'error_on_requires_action', 'return_url'].find(
    (name) => !confirms && (optional(request, name) ?? 'false') !== 'false',
  );
  if (onlyWithConfirm !== undefined)
    throw invalidRequestError(
      'parameter_invalid',
      `${onlyWithConfirm} needs confirm: true.`,
      onlyWithConfirm,
    );
  const common = newObjectFields(request, 'pi_', terms.metadata);
  const intent: PaymentIntent = {
    ...common,
    object: 'payment_intent',
    ...terms,
    status: card === null ? 'requires_payment_method' : 'requires_confirmation',
    client_secret: `${common.id}_secret`,
    capture_method: captureMethod,
    payment_method: card,
    amount_received: 0,
    latest_charge: null,
    last_payment_error: null,
    next_action: null,
  };
  request.state.paymentIntents.push(intent);
  emit(request, 'payment_intent.created', intent);
  return confirms ? confirmIntent(request, intent) : intent;
}

/** Handles `POST /v1/payment_intents/{id}/confirm`. */
export function confirmIntent(request: PaymentRequest, intent = intentOf(request)): PaymentIntent {
  expectStatus(intent, 'requires_payment_method', 'requires_confirmation');
  const card =
    cardId(optional(request, 'payment_method'), 'payment_method') ??
    intent.payment_method ??
    cardId(required(request, 'payment_method'), 'payment_method');
  if (optional(request, 'capture_method') !== null)
    intent.capture_method = oneOf(request, 'capture_method', CAPTURE_METHODS);
  const isUnattended = ['off_session', 'error_on_requires_action'].some(
    (name) => (optional(request, name) ?? 'false') !== 'false',
  );
  if (needsAuthentication(card) && !isUnattended) return requireAction(request, intent, card);
  const decline = needsAuthentication(card) ? AUTHENTICATION_REQUIRED : declineOf(card);
  const captures = intent.capture_method !== 'manual';
  const { id, paid, captured, amount_captured } = charge(request, intent, {
    decline,
    captures,
    intent: intent.id,
  });
  intent.latest_charge = id;
  intent.payment_method = paid ? card : null;
  intent.amount_received = amount_captured;
  intent.status = captured ? 'succeeded' : paid ? 'requires_capture' : 'requires_payment_method';
  intent.next_action = null;
  intent.last_payment_error = decline && { type: 'card_error', ...decline };
  const event = captured ? 'succeeded' : paid ? 'amount_capturable_updated' : 'payment_failed';
  emit(request, `payment_intent.${event}`, intent);
  if (decline !== null)
    throw cardDeclinedError(decline, { charge: id, payment_intent: render(intent, request.state) });
  return intent;
}

/** Handles `POST /v1/payment_intents/{id}/capture`. */
export function captureIntent(request: PaymentRequest): PaymentIntent {
  const intent = intentOf(request);
  expectStatus(intent, 'requires_capture');
  const amount = amountOf(request, 'amount_to_capture', intent.amount);
  intent.metadata = { ...intent.metadata, ...metadataOf(request) };
  intent.amount_received = amount;
  intent.status = 'succeeded';
  capture(request, find(request.state.charges, intent.latest_charge), amount);
  emit(request, 'payment_intent.succeeded', intent);
  return intent;
}

/** Handles `POST /v1/payment_intents/{id}/cancel`. */
export function cancelIntent(request: PaymentRequest): PaymentIntent {
  const intent = intentOf(request);
  expectStatus(intent, 'requires_payment_method', 'requires_confirmation', 'requires_capture');
  intent.status = 'canceled';
  intent.next_action = null;
  emit(request, 'payment_intent.canceled', intent);
  return intent;
}

/** Handles `POST /v1/refunds`. Refunding an uncaptured charge releases the hold. */
export function createRefund(request: PaymentRequest): Refund {
  const { charges, paymentIntents, refunds } = request.state;
  const id =
    optional(request, 'charge') ??
    find(paymentIntents, required(request, 'payment_intent'), 'payment_intent').latest_charge;
  const paid = find(charges, id, 'charge');
  if (paid.refunded) throw invalidRequestError('charge_already_refunded', `${paid.id} has been refunded.`);
  if (!paid.paid || (!paid.captured && paid.payment_intent !== null))
    throw invalidRequestError('charge_not_refundable', `${paid.id} has not been captured.`);
  const refundable = paid.captured ? paid.amount_captured : paid.amount;
  const amount = amountOf(request, 'amount', refundable - paid.amount_refunded);
  if (!paid.captured && amount < refundable)
    throw invalidRequestError(
      'charge_not_refundable',
      `${paid.id} is not captured: capture less instead.`,
      'amount',
    );
  const refund: Refund = {
    ...newObjectFields(request, 're_', metadataOf(request)),
    object: 'refund',
    amount,
    currency: paid.currency,
    status: 'succeeded',
    charge: paid.id,
    payment_intent: paid.payment_intent,
  };
  refunds.push(refund);
  paid.amount_refunded += amount;
  paid.refunded = paid.amount_refunded === refundable;
  emit(request, 'refund.created', refund);
  emit(request, 'charge.refunded', paid);
  return refund;
}

function newObjectFields(
  { id, now }: PaymentRequest,
  prefix: string,
  metadata: Metadata,
): Pick<Charge, 'id' | 'created' | 'metadata'> {
  return { id: id(prefix), created: Math.floor(now / 1000), metadata };
}

function termsOf(request: PaymentRequest): PaymentTerms {
  const price = priceOf(request);
  const customer = optional(request, 'customer');
  if (customer !== null) find(request.state.customers, customer, 'customer');
  return { ...price, customer, description: optional(request, 'description'), metadata: metadataOf(request) };
}

interface ChargeAttempt {
  readonly decline: Decline | null;
  readonly captures: boolean;
  readonly intent: string | null;
}

function charge(
  request: PaymentRequest,
  terms: PaymentTerms,
  { decline, captures, intent }: ChargeAttempt,
): Charge {
  const { amount, currency, customer, description, metadata } = terms;
  const paid = decline === null;
  const result: Charge = {
    ...newObjectFields(request, 'ch_', metadata),
    object: 'charge',
    amount,
    currency,
    status: paid ? 'succeeded' : 'failed',
    paid,
    customer,
    description,
    payment_intent: intent,
    captured: paid && captures,
    amount_captured: paid && captures ? amount : 0,
    amount_refunded: 0,
    refunded: false,
  };
  request.state.charges.push(result);
  emit(request, `charge.${result.status}`, result);
  return result;
}

function capture(request: PaymentRequest, held: Charge, amount: number): void {
  held.amount_captured = amount;
  held.captured = true;
  emit(request, 'charge.captured', held);
}

function requireAction(request: PaymentRequest, intent: PaymentIntent, card: string): PaymentIntent {
  intent.payment_method = card;
  intent.status = 'requires_confirmation';
  intent.next_action = {
    type: optional(request, 'return_url') === null ? 'use_stripe_sdk' : 'redirect_to_url',
  };
  emit(request, 'payment_intent.requires_action', intent);
  return intent;
}

function cardDeclinedError(decline: Decline, details: object): ApiError {
  return new ApiError(402, 'The card was declined.', { type: 'card_error', ...decline, ...details });
}

function intentOf({ state, params }: PaymentRequest): PaymentIntent {
  return find(state.paymentIntents, params['id']);
}

function expectStatus(intent: PaymentIntent, ...allowed: readonly PaymentIntent['status'][]): void {
  if (!allowed.includes(intent.status))
    throw invalidRequestError(
      'payment_intent_unexpected_state',
      `The payment intent has the status ${intent.status}.`,
    );
}
