import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { expect, it } from 'vitest';
import { program } from '../../runtime/program.ts';
import { simulate } from '../../script/simulate.ts';

const USER = fileURLToPath(new URL('testing/use-node-sqlite.mjs', import.meta.url));

/** The file holds the same program's results in Node 24.24. */
const IN_NODE = fileURLToPath(new URL('testing/node-sqlite.json', import.meta.url));

it('behaves like node:sqlite in Node', async () => {
  let outcomes: unknown;
  await simulate(1, async (world) => {
    await world.start('user', program(USER, { state: (module: { outcomes: object }) => module.outcomes }));
    await world.until(() => world.state('user') !== undefined);
    outcomes = world.state('user');
  });
  expect(outcomes).toEqual(JSON.parse(readFileSync(IN_NODE, 'utf8')));
});
