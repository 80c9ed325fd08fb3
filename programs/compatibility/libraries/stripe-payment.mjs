import Stripe from 'stripe';

const stripe = new Stripe('sk_test_lockstep', { timeout: 5000 });

/** The package repeats a request by itself, with an idempotency key of its own. */
export async function pay() {
  return (await stripe.charges.create({ amount: 1900, currency: 'eur', source: 'tok_visa' })).id;
}
