import { always, defineSystem, httpClient, postgres, program } from 'lockstep';
import type { DefinedSystem, HttpResponse, ProgramRequest } from 'lockstep';

/** The initial stock of each item, as in `schema.sql`. */
const STOCK = { lamp: 1, chair: 3 };

const order = (customer: string): ProgramRequest[] =>
  Object.keys(STOCK).map((item) => ({ url: 'http://shop:8080/orders', json: { item, customer } }));

/** Returns the shop with three clients. `locks` sets whether it locks an item's row to read the stock. */
export function shop(locks: 'yes' | 'no'): DefinedSystem {
  return defineSystem({
    nodes: {
      db: postgres({ schema: './schema.sql' }),
      shop: program('./shop.ts', { env: { DATABASE_URL: 'postgres://shop@db/shop', LOCKS: locks } }),
      ann: httpClient(),
      bob: httpClient(),
      cem: httpClient(),
    },
    requests: { ann: order('ann'), bob: order('bob'), cem: order('cem') },
    properties: [
      always('nothing is sold that is not there', ({ responses }) => {
        for (const [item, stock] of Object.entries(STOCK)) {
          const sold = responses.filter(
            ({ request, response }) =>
              (response as HttpResponse).status === 201 && JSON.stringify(request).includes(`"${item}"`),
          );
          if (sold.length > stock) return { seen: `${sold.length} of ${stock} ${item}s are sold` };
        }
        return true;
      }),
    ],
  });
}

/** The shop with the bug: it does not lock the row. */
export default shop('no');
