import { deepEqual, equal } from 'node:assert/strict';
import { createTRPCClient, httpBatchLink } from '@trpc/client';
import { TRPCError, initTRPC } from '@trpc/server';
import { createHTTPServer } from '@trpc/server/adapters/standalone';
import { z } from 'zod';
import { exchange, outcome } from './exchange.mjs';

export { outcome };

await exchange({
  serve() {
    const { router, procedure } = initTRPC.create();
    const left = new Map([['lamp', 1]]);
    const shop = router({
      left: procedure.input(z.string()).query(({ input }) => left.get(input) ?? 0),
      buy: procedure.input(z.object({ item: z.string() })).mutation(({ input: { item } }) => {
        if ((left.get(item) ?? 0) === 0) throw new TRPCError({ code: 'CONFLICT', message: 'sold out' });
        left.set(item, left.get(item) - 1);
        return { item };
      }),
    });
    createHTTPServer({ router: shop }).listen(80);
  },
  async runClient() {
    const shop = createTRPCClient({ links: [httpBatchLink({ url: 'http://server' })] });
    deepEqual(await Promise.all([shop.left.query('lamp'), shop.left.query('desk')]), [1, 0]);
    deepEqual(await shop.buy.mutate({ item: 'lamp' }), { item: 'lamp' });
    const { message } = await shop.buy.mutate({ item: 'lamp' }).catch((error) => error);
    equal(message, 'sold out');
  },
});
