import { readFileSync } from 'node:fs';
import { DatabaseSync } from 'node:sqlite';
import { fileURLToPath } from 'node:url';
import { expect, it } from 'vitest';
import { logsOfCode } from '../../node/testing/in-program.ts';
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

it('has or refuses each module and function that SQLite has in the running Node', async () => {
  const list = 'select name from pragma_module_list union select name from pragma_function_list';
  const names = new DatabaseSync(':memory:')
    .prepare(list)
    .all()
    .map(({ name }) => String(name));
  const open = "const db = new (require('node:sqlite').DatabaseSync)(':memory:');";
  const own = await logsOfCode(
    `${open} for (const { name } of db.prepare('${list}').all()) console.log(name)`,
  );
  const missing = names.filter((name) => !own.includes(name));
  // The other functions of FTS3 work only on its tables, and Node does not permit `load_extension` either.
  const usable = missing.filter(
    (name) => !['load_extension', 'matchinfo', 'offsets', 'optimize'].includes(name),
  );
  expect(usable).toContain('fts3');
  for (const name of usable) {
    const sql = name.includes('_') ? `select ${name}()` : `create virtual table t using ${name}(a)`;
    await expect(logsOfCode(`${open} db.exec('${sql}')`)).rejects.toThrow(
      `${name} of SQLite, which is not simulated`,
    );
  }
});
