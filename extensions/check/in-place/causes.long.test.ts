import { readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { writeTree } from '../../../platform/testing/temporary-project.ts';
import { commitAll } from './testing/repository.ts';
import { ShopServers, shopProject } from './testing/shop-servers.ts';

const servers = new ShopServers();

const COUNT = 'update counters set value = value + 1';
const ORDER = "insert into orders (item) values ('lamp')";
const RESTOCK = 'update items set stock = stock + 1';

/** A project in which each of these modules exports the routes of its own, and whose test requests each once. */
function projectOf(modules: Readonly<Record<string, string>>): string {
  return shopProject(
    `const own = Object.assign({}, ...require('node:fs').readdirSync('routes').map((file) => require('./routes/' + file)));
    for (const [name, route] of Object.entries(own)) routes['/' + name] = async () => (await route(), [200, {}]);
    await withShop(async (post) => { for (const name of Object.keys(own)) await post('/' + name); });`,
    { '.gitignore': 'node_modules\n', ...moduleFiles(modules) },
  );
}

const moduleFiles = (modules: Readonly<Record<string, string>>): Record<string, string> =>
  Object.fromEntries(
    Object.entries(modules).map(([name, code]) => [
      `routes/${name}.cjs`,
      `const { pool, query } = require('../shop.cjs');\n${code}`,
    ]),
  );

/** A function with one statement on each line. */
const steps = (name: string, ...statements: string[]): string =>
  `exports.${name} = async () => {\n${statements.map((text) => `await query("${text}");\n`).join('')}};\n`;

it('accepts a cause wherever its function moves, and reports a new fault of the same route', async () => {
  const directory = projectOf({ old: steps('buy', ORDER, COUNT) });
  await servers.check(directory, 'node test.cjs', '--accept');
  expect(readFileSync(join(directory, 'lockstep/check.yaml'), 'utf8')).toBe(
    'accept:\n  - half-done in buy at routes/old.cjs (orders)\n',
  );
  rmSync(join(directory, 'routes/old.cjs'));
  writeTree(directory, moduleFiles({ moved: `\n\n${steps('buy', ORDER, COUNT)}` }));
  expect(await servers.check(directory, 'node test.cjs')).toMatchObject({
    code: 0,
    accepted: ['half-done POST /buy'],
  });
  writeTree(directory, moduleFiles({ moved: steps('buy', RESTOCK, ORDER, COUNT) }));
  expect(await servers.check(directory, 'node test.cjs')).toMatchObject({
    code: 1,
    findings: [
      { id: 'half-done POST /buy', causeIds: ['half-done in buy at routes/moved.cjs (items, orders)'] },
    ],
  });
});

it('gives the routes of a helper that ignores a failed commit one cause, whatever their tables', async () => {
  const directory = projectOf({
    all: `async function inTransaction(text) {
      const client = await pool.connect();
      try { await client.query('begin'); await client.query(text); } catch (error) { client.release(true); throw error; }
      await client.query('commit').then(() => client.release(), () => client.release(true));
    }
    exports.count = () => inTransaction("${COUNT}");
    exports.restock = () => inTransaction("${RESTOCK}");`,
  });
  const causeIds = ['ignored-commit in inTransaction at routes/all.cjs'];
  expect((await servers.check(directory, 'node test.cjs')).findings).toMatchObject([
    { id: 'half-done POST /count', causeIds },
    { id: 'half-done POST /restock', causeIds },
  ]);
});

it('prefers the routes that run a changed file, even one that makes no call, and gives others the rest', async () => {
  const directory = projectOf({
    buy: steps('buy', ORDER, COUNT),
    restock: `exports.restock = async () => {
      const [{ stock }] = await query("select stock from items where name = 'desk'");
      await query("update items set stock = $1 where name = 'desk'", require('../step.cjs').next(stock));
    };`,
  });
  writeTree(directory, { 'step.cjs': 'exports.next = (stock) => {\n  return 5;\n};' });
  commitAll(directory);
  writeTree(directory, { 'step.cjs': 'exports.next = (stock) => {\n  return stock + 1;\n};' });
  expect(await servers.check(directory, 'node test.cjs', '--since', 'HEAD')).toMatchObject({
    complete: true,
    changes: { triedFirst: ['POST /restock'] },
    findings: [
      { causeIds: ['race in restock at routes/restock.cjs (items)'], location: 'routes/restock.cjs:3' },
      { id: 'half-done POST /buy' },
    ],
  });
});
