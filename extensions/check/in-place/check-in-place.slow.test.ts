import { expect, it } from 'vitest';
import { lockstep } from '../testing/projects.ts';
import { SHOP_RACE, ShopServers, failedOutput, shopLineOf, shopProject } from './testing/shop-servers.ts';

const servers = new ShopServers();

it('finds a race behind a stubbed login, lets the tests pass, and leaves the original unchanged', async () => {
  const before = servers.dump();
  const directory = shopProject('', {
    'shop.test.cjs': `const { testShop, withShop } = require('./shop-test.cjs');
      require('node:test')('sells', { timeout: 2000 }, () => withShop(testShop));`,
  });
  // A script that replaces NODE_OPTIONS must not escape the redirection.
  const line = 'NODE_OPTIONS=--no-warnings node --test shop.test.cjs';
  const result = await servers.check(directory, line);
  expect(failedOutput(directory, result)).toBe('');
  expect(result).toMatchObject({
    code: 1,
    ids: [SHOP_RACE],
    checkedRoutes: ['POST /orders', 'POST /visits'],
    unchecked: [],
  });
  expect(result.findings[0]?.calls.map(({ by, source }) => `${by} ${source}`)).toEqual([
    `A ${shopLineOf('select stock')}`,
    `B ${shopLineOf('select stock')}`,
    `B ${shopLineOf('const [order]')}`,
    `A ${shopLineOf('const [order]')}`,
  ]);
  expect(result.findings[0]?.repeat).toContain(`check --in-place --only '${SHOP_RACE}' -- `);
  expect(servers.dump()).toBe(before);

  const repeated = await lockstep(
    directory,
    'check',
    '--in-place',
    // The default budget can run out on a busy machine.
    '--for',
    '10m',
    '--only',
    SHOP_RACE,
    '--',
    `${servers.variables} ${line}`,
  );
  expect(repeated.stdout).toMatch(/^RACE {2}POST \/orders[^]*FAILED {2}1 finding; checked 1 of 1 route /m);
  expect(repeated.stdout).toContain('their result is ignored');
  expect(repeated.stdout).toContain('kills, two instances and exact replay');
  expect(servers.dump()).toBe(before);
});
