import { SECOND, always, defineSystem, httpClient, postgres, program } from 'lockstep';
import type { DefinedSystem, HttpResponse } from 'lockstep';

type Stored = readonly { readonly is_primary: boolean; readonly ids: readonly string[] | null }[];

const STORED = 'select not pg_is_in_recovery() as is_primary, array_agg(id::text) as ids from orders';

/** The shop on a primary with a standby, which takes over when the primary crashes. */
export function replicatedShop({ synchronous }: { readonly synchronous: boolean }): DefinedSystem {
  const order = (customer: string) => [{ url: 'http://shop:8080/orders', json: { item: 'lamp', customer } }];
  return defineSystem({
    nodes: {
      db: postgres({ schema: './schema.sql' }),
      standby: postgres({ replicaOf: 'db', lag: '2s', failover: '2s', synchronous, state: STORED }),
      shop: program('../shop/shop.ts', { env: { DATABASE_URL: 'postgres://shop@db/shop', LOCKS: 'yes' } }),
      ann: httpClient(),
      bob: httpClient(),
    },
    requests: { ann: order('ann'), bob: order('bob') },
    duration: '12s',
    generate: (random) => ({
      faults: [
        { at: random.int(2 * SECOND, 6 * SECOND), fault: { kind: 'crash', node: 'db', for: 5 * SECOND } },
      ],
    }),
    properties: [
      always<Stored>('no confirmed order is lost', (world) => {
        const [stored] = world.state('standby') ?? [];
        if (stored?.is_primary !== true) return true;
        const lost = world.responses
          .map(({ response }) => response as HttpResponse)
          .filter(({ status }) => status === 201)
          .map(({ body }) => (body as { id: string }).id)
          .find((id) => stored.ids?.includes(id) !== true);
        return lost === undefined || { seen: `order ${lost} is confirmed, and not on the new primary` };
      }),
    ],
  });
}

/** The shop with asynchronous replication, which is PostgreSQL's default. */
export default replicatedShop({ synchronous: false });
