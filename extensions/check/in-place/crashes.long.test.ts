import { expect, it } from 'vitest';
import { ShopServers, shopProject } from './testing/shop-servers.ts';

const servers = new ShopServers();

const COUNT = "routes['/count'] = async () => [200, await query('update counters set value = value + 1')];";
const THROW = "setTimeout(() => { throw new Error('no item'); }, 1);";
const CRASH = 'crash (no item at test.cjs:N)';
/** A test runner takes an uncaught error, and fails only the current test. */
const RUNNER = "process.on('uncaughtException', () => (process.exitCode = 1));";

const withRefusal = (runner: string, files = {}): string =>
  shopProject(
    `${runner} ${COUNT}
    routes['/refused'] = async () => { ${THROW} return [404, {}]; };
    await withShop(async (post) => {
      await post('/count');
      await post('/refused');
      await new Promise((resolve) => setTimeout(resolve, 200));
    });`,
    files,
  );

it.each([
  ['ends the process', ''],
  ['the test runner takes', RUNNER],
])("fails on an error in a test's own request that %s", async (_name, runner) => {
  expect(await servers.check(withRefusal(runner), 'node test.cjs')).toMatchObject({ code: 1, ids: [CRASH] });
});

it('passes such an error if it is accepted', async () => {
  const directory = withRefusal(RUNNER, { 'lockstep/check.yaml': `accept:\n  - ${CRASH}\n` });
  expect(await servers.check(directory, 'node test.cjs')).toMatchObject({ code: 0, accepted: [CRASH] });
});

it('does not take the failure of a test for a crash of the service', async () => {
  const directory = shopProject(`${RUNNER} ${COUNT}
    await withShop(async (post) => {
      await post('/count');
      ${THROW}
      await new Promise((resolve) => setTimeout(resolve, 200));
    });`);
  expect(await servers.check(directory, 'node test.cjs')).toMatchObject({ code: 0, ids: [] });
});
