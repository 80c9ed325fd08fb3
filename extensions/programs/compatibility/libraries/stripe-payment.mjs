import Stripe from 'stripe';

const stripe = new Stripe('sk_test_lockstep', { timeout: 5000 });

/** The stripe package retries a request by itself, with its own idempotency key. */
export async function pay() {
  return (await stripe.charges.create({ amount: 1900, currency: 'eur', source: 'tok_visa' })).id;
}
