import { SECOND, always, defineSystem, httpClient, paymentService, program } from 'lockstep';
import type { DefinedSystem, PaymentState } from 'lockstep';

interface Shop {
  readonly parcels: readonly string[];
}

const repeatedIn = (orders: readonly (string | undefined)[]): string | undefined =>
  orders.find((order, at) => orders.indexOf(order) < at);

/** `bug`: what the shop gets wrong. */
export function checkout(bug: 'no-key' | 'repeated-webhook' | 'none'): DefinedSystem {
  return defineSystem({
    nodes: {
      payments: paymentService({ webhooks: 'http://shop:8080/webhooks' }),
      shop: program('./shop.ts', { env: { BUG: bug }, state: ({ parcels }: Shop) => ({ parcels }) }),
      ann: httpClient(),
    },
    requests: { ann: [{ url: 'http://shop:8080/orders', json: { item: 'lamp' }, timeout: 20_000 }] },
    // This shop keeps all in its memory, so it is spared crashes.
    faults: ['partition', 'pause'],
    chaos: 15 * SECOND,
    properties: [
      always<PaymentState>('each order is charged once', (world) => {
        const order = repeatedIn(
          world.state('payments')?.charges.map(({ metadata }) => metadata['order']) ?? [],
        );
        return order === undefined || { seen: `order ${order} is charged twice` };
      }),
      always<Shop>('each order is sent once', (world) => {
        const order = repeatedIn(world.state('shop')?.parcels ?? []);
        return order === undefined || { seen: `order ${order} is sent twice` };
      }),
    ],
  });
}

/** It repeats a charge whose answer it has not got, without an idempotency key. */
export default checkout('no-key');
