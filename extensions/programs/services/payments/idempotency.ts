import { MINUTE } from '../../../../sim/index.ts';
import type { SerializedResponse } from '../content.ts';
import type { KeyRules } from '../service.ts';

const MAX_KEY_LENGTH = 255;

/** Matches the error codes of requests that fail validation, before the endpoint begins to execute them. */
const VALIDATION = /^(?:parameter_|amount_too_(?:small|large)$)/;

/** How Stripe handles idempotency keys. */
export const STRIPE_KEYS: KeyRules = {
  lifetime: 24 * 60 * MINUTE,
  refuse(key) {
    if (key.length <= MAX_KEY_LENGTH) return null;
    const message = `An idempotency key has at most ${MAX_KEY_LENGTH} characters.`;
    return { status: 400, body: { error: { type: 'invalid_request_error', message } } };
  },
  /** Parameters are compared, whatever their order. */
  compared(body) {
    const parameters = new URLSearchParams(Buffer.from(body).toString());
    parameters.sort();
    return parameters.toString();
  },
  isStored: (response) => !failsValidation(response),
};

function failsValidation({ status, bytes }: SerializedResponse): boolean {
  if (status < 400) return false;
  const { error } = JSON.parse(Buffer.from(bytes).toString()) as {
    readonly error: { readonly code?: string };
  };
  // An error without a code is that of an unknown URL.
  return error.code === undefined || VALIDATION.test(error.code);
}
