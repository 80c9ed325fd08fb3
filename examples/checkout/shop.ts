import { randomUUID } from 'node:crypto';
import { createServer } from 'node:http';
import type { IncomingMessage } from 'node:http';
import { setTimeout as sleep } from 'node:timers/promises';

/** A shop that charges a card for each order, and ships the parcel when a webhook confirms the payment. */

const bug = process.env['BUG'];

/** The orders that have been shipped. */
export const parcels: string[] = [];
const handledEvents = new Set<string>();

interface PaymentEvent {
  readonly id: string;
  readonly type: string;
  readonly data: { readonly object: { readonly metadata: { readonly order: string } } };
}

/** Charges the card, with up to three attempts. Returns whether the charge is known to have succeeded. */
async function charge(order: string): Promise<boolean> {
  for (let attempt = 1; attempt <= 3; attempt += 1) {
    const response = await fetch('https://api.stripe.com/v1/charges', {
      method: 'POST',
      // With the key, a repeated request returns the first response and has no further effect.
      headers: bug === 'no-key' ? {} : { 'Idempotency-Key': order },
      body: new URLSearchParams({
        amount: '1900',
        currency: 'eur',
        source: 'tok_visa',
        'metadata[order]': order,
      }),
      signal: AbortSignal.timeout(5000),
    }).catch(() => null);
    await response?.body?.cancel();
    if (response?.ok === true) return true;
    await sleep(1000 * Number(response?.headers.get('Retry-After') ?? 0.1));
  }
  return false;
}

function handle({ id, type, data }: PaymentEvent): void {
  if (bug !== 'repeated-webhook' && handledEvents.has(id)) return;
  handledEvents.add(id);
  if (type === 'charge.succeeded') parcels.push(data.object.metadata.order);
}

async function answer(request: IncomingMessage): Promise<readonly [status: number, body: object]> {
  let text = '';
  for await (const chunk of request) text += String(chunk);
  if (request.url === '/webhooks') {
    handle(JSON.parse(text) as PaymentEvent);
    return [200, {}];
  }
  const order = randomUUID().slice(0, 13);
  return (await charge(order)) ? [201, { order }] : [202, { order }];
}

createServer((request, response) => {
  answer(request).then(
    ([status, body]) => response.writeHead(status).end(JSON.stringify(body)),
    () => response.writeHead(500).end(),
  );
}).listen(8080);
