import { fileURLToPath } from 'node:url';
import { expect, it } from 'vitest';
import { defineSystem } from '../../../../sim/index.ts';
import { httpClient, program } from '../../runtime/program.ts';
import { runSystem } from '../../runtime/run-system.ts';
import { postgres } from './postgres.ts';

const pathOf = (name: string): string => fileURLToPath(new URL(`testing/${name}`, import.meta.url));

const TWICE = 'select "order" from payments group by "order" having count(*) > 1';

const shop = defineSystem({
  nodes: {
    db: postgres({ schema: pathOf('payments.sql'), invariants: { 'an order is paid once': TWICE } }),
    shop: program(pathOf('payments.ts'), { restart: '1s' }),
    ann: httpClient(),
    bob: httpClient(),
  },
  requests: {
    ann: [{ url: 'http://shop:8080/', json: {} }],
    bob: [{ url: 'http://shop:8080/', json: {} }],
  },
});

it('charges twice when the response to a commit is lost and the client retries', async () => {
  const found: unknown[] = [];
  // Runs before this one take longer.
  for (let seed = 5; seed <= 20 && found.length === 0; seed += 1) {
    const { violation } = await runSystem(shop, seed);
    if (violation !== null) found.push([violation.property, violation.message]);
  }
  expect(found).toEqual([['an-order-is-paid-once', expect.stringMatching(/^order /)]]);
});
