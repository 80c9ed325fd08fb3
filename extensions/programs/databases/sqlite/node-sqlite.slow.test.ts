import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { expect, it } from 'vitest';
import { program } from '../../runtime/program.ts';
import { simulate } from '../../script/simulate.ts';

const pathOf = (name: string): string => fileURLToPath(new URL(`testing/${name}`, import.meta.url));

// Each JSON file holds the results of its program in that version of Node.
it.each([
  ['24.24', 'use-node-sqlite.mjs', 'node-sqlite.json'],
  ['24.16', 'node-sqlite-options.mjs', 'node-sqlite-options.json'],
])('behaves like node:sqlite in Node %s for %s', async (_version, user, inNode) => {
  let outcomes: unknown;
  await simulate(1, async (world) => {
    await world.start(
      'user',
      program(pathOf(user), { state: (module: { outcomes: object }) => module.outcomes }),
    );
    await world.until(() => world.state('user') !== undefined);
    outcomes = world.state('user');
  });
  expect(outcomes).toEqual(JSON.parse(readFileSync(pathOf(inNode), 'utf8')));
});
