import { invalidRequestError } from './errors.ts';

/** The reason why a card is declined, as the fields of the API's `card_error`. */
export interface Decline {
  readonly code: string;
  readonly decline_code: string;
}

/** The decline codes for patterns in the name of a test card or token. The first match wins. */
const DECLINES: readonly (readonly [RegExp, code: string, declineCode: string])[] = [
  [/declinedInsufficientFunds/i, 'card_declined', 'insufficient_funds'],
  [/declinedLostCard/i, 'card_declined', 'lost_card'],
  [/declinedStolenCard/i, 'card_declined', 'stolen_card'],
  [/declinedExpiredCard/i, 'expired_card', 'expired_card'],
  [/declinedIncorrectCvc/i, 'incorrect_cvc', 'incorrect_cvc'],
  [/declinedProcessingError/i, 'processing_error', 'processing_error'],
  [/radarBlock/i, 'card_declined', 'fraudulent'],
  [/declined|chargeCustomerFail/i, 'card_declined', 'generic_decline'],
];

/** The decline for a card that requires 3-D Secure when the customer cannot be prompted. */
export const AUTHENTICATION_REQUIRED: Decline = {
  code: 'authentication_required',
  decline_code: 'authentication_required',
};

/** Returns the reason why a test card is declined, or null if it is accepted. */
export function declineOf(card: string): Decline | null {
  const found = DECLINES.find(([name]) => name.test(card));
  return found === undefined ? null : { code: found[1], decline_code: found[2] };
}

/** Whether a test card needs 3-D Secure. */
export function needsAuthentication(card: string): boolean {
  return /authenticationRequired|threeDSecure2?Required/i.test(card);
}

/**
 * Returns the value of a parameter that names a card.
 *
 * @throws {ApiError} for a card number, which Stripe does not take in place of an id
 */
export function cardId<T extends string | null>(card: T, parameter: string): T {
  if (card !== null && /^[\d -]{12,}$/.test(card))
    throw invalidRequestError(
      'resource_missing',
      'There is no such card. Use a name such as pm_card_visa.',
      parameter,
    );
  return card;
}
