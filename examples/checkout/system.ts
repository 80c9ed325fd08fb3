import { always, defineSystem, httpClient, paymentService, program } from 'lockstep';
import type { DefinedSystem, PaymentState } from 'lockstep';

interface Shop {
  readonly parcels: readonly string[];
}

const repeatedIn = (orders: readonly (string | undefined)[]): string | undefined =>
  orders.find((order, at) => orders.indexOf(order) < at);

/** Returns the shop with a payment service and one client. `bug` selects the shop's bug. */
export function checkout(bug: 'no-key' | 'repeated-webhook' | 'none'): DefinedSystem {
  return defineSystem({
    nodes: {
      payments: paymentService({ webhooks: 'http://shop:8080/webhooks' }),
      shop: program('./shop.ts', { env: { BUG: bug }, state: ({ parcels }: Shop) => ({ parcels }) }),
      ann: httpClient(),
    },
    requests: { ann: [{ url: 'http://shop:8080/orders', json: { item: 'lamp' }, timeout: 20_000 }] },
    // The shop keeps its state only in memory, so crashes are excluded.
    faults: ['partition', 'pause'],
    duration: '15s',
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

/** The shop that retries a charge without an idempotency key when it gets no response. */
export default checkout('no-key');
