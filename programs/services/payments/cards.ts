/** Why a card is declined, in the fields of the API's `card_error`. */
export interface Decline {
  readonly code: string;
  readonly decline_code: string;
}

/** By a part of the name of a test card or token. The first match counts. */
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

/** The decline of a card that needs 3-D Secure where the customer cannot be asked. */
export const AUTHENTICATION_REQUIRED: Decline = {
  code: 'authentication_required',
  decline_code: 'authentication_required',
};

/** Why a test card is declined; null if it is accepted. */
export function declineOf(card: string): Decline | null {
  const found = DECLINES.find(([name]) => name.test(card));
  return found === undefined ? null : { code: found[1], decline_code: found[2] };
}

/** Whether a test card needs 3-D Secure. */
export function needsAuthentication(card: string): boolean {
  return /authenticationRequired|threeDSecure2?Required/i.test(card);
}
