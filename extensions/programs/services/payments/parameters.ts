import type { ServiceRequest } from '../routes.ts';
import { invalidRequestError } from './errors.ts';
import type { Metadata, PaymentState } from './payment-objects.ts';

/** A request to the payment API. `parameters` merges its query string and its body. */
export interface PaymentRequest extends ServiceRequest<PaymentState> {
  readonly parameters: Readonly<Record<string, unknown>>;
}

/** The minimum charge for each settlement currency, in the currency's smallest unit. */
const MIN_AMOUNTS = new Map(
  Object.entries({
    aed: 200,
    aud: 50,
    brl: 50,
    cad: 50,
    chf: 50,
    czk: 1500,
    dkk: 250,
    eur: 50,
    gbp: 30,
    hkd: 400,
    huf: 17_500,
    inr: 50,
    jpy: 50,
    mxn: 1000,
    myr: 200,
    nok: 300,
    nzd: 50,
    pln: 200,
    ron: 200,
    sek: 300,
    sgd: 50,
    thb: 1000,
    usd: 50,
  }),
);
/** The maximum amount of a charge. It is enforced only for the currencies in `MIN_AMOUNTS`. */
const MAX_AMOUNT = 99_999_999;
const MAX_METADATA = { keys: 50, keyLength: 40, valueLength: 500 };

/** Returns a scalar parameter as a string, or null if it is absent or empty. */
export function optional({ parameters }: PaymentRequest, name: string): string | null {
  const value = parameters[name];
  const isScalar = typeof value === 'string' || typeof value === 'number' || typeof value === 'boolean';
  return isScalar && value !== '' ? String(value) : null;
}

/**
 * Returns a required scalar parameter.
 *
 * @throws {ApiError} if the parameter is absent
 */
export function required(request: PaymentRequest, name: string): string {
  const value = optional(request, name);
  if (value === null)
    throw invalidRequestError('parameter_missing', `The parameter ${name} is missing.`, name);
  return value;
}

/** Returns a parameter that must be one of `values`. The first value is the default. */
export function oneOf(request: PaymentRequest, name: string, values: readonly [string, ...string[]]): string {
  const value = optional(request, name) ?? values[0];
  if (values.includes(value)) return value;
  throw invalidRequestError(
    'parameter_invalid',
    `The parameter ${name} must be one of ${values.join(', ')}.`,
    name,
  );
}

/**
 * Returns a parameter that must be a positive integer. `available` is both its maximum and its default;
 * without it, the parameter is required.
 */
export function amountOf(request: PaymentRequest, name: string, available?: number): number {
  const amount = Number(
    available === undefined ? required(request, name) : (optional(request, name) ?? available),
  );
  if (!Number.isInteger(amount) || amount < 1)
    throw invalidRequestError(
      'parameter_invalid_integer',
      `The parameter ${name} must be a positive integer.`,
      name,
    );
  if (amount > (available ?? amount))
    throw invalidRequestError('amount_too_large', `Only ${String(available)} is left.`, name);
  return amount;
}

/** Validates and returns the amount and currency of a new payment. */
export function priceOf(request: PaymentRequest): { readonly amount: number; readonly currency: string } {
  const amount = amountOf(request, 'amount');
  const currency = required(request, 'currency').toLowerCase();
  if (!/^[a-z]{3}$/.test(currency))
    throw invalidRequestError('parameter_invalid', `${currency} is not an ISO currency code.`, 'currency');
  const min = MIN_AMOUNTS.get(currency);
  if (min !== undefined && amount < min)
    throw invalidRequestError(
      'amount_too_small',
      `The amount must be at least ${min} in ${currency}.`,
      'amount',
    );
  if (min !== undefined && amount > MAX_AMOUNT)
    throw invalidRequestError('amount_too_large', `The amount must be at most ${MAX_AMOUNT}.`, 'amount');
  return { amount, currency };
}

/** Validates and returns the request's metadata, omitting keys with empty values. */
export function metadataOf({ parameters }: PaymentRequest): Metadata {
  const entries = Object.entries(Object(parameters['metadata'] ?? {}) as Record<string, unknown>);
  const metadataError = (message: string): Error =>
    invalidRequestError('parameter_invalid', message, 'metadata');
  if (entries.length > MAX_METADATA.keys)
    throw metadataError(`Metadata has at most ${MAX_METADATA.keys} keys.`);
  for (const [key, value] of entries) {
    if (key.length > MAX_METADATA.keyLength)
      throw metadataError(`A metadata key has at most ${MAX_METADATA.keyLength} characters.`);
    if (typeof value === 'object' || (typeof value === 'string' && value.length > MAX_METADATA.valueLength))
      throw metadataError(
        `The metadata ${key} must be a string of at most ${MAX_METADATA.valueLength} characters.`,
      );
  }
  return Object.fromEntries(entries.flatMap(([key, value]) => (value === '' ? [] : [[key, String(value)]])));
}
