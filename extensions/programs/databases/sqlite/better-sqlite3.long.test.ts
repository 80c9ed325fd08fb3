import { execFileSync } from 'node:child_process';
import { cpSync, mkdirSync, readFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { expect, it } from 'vitest';
import { program } from '../../runtime/program.ts';
import { simulate } from '../../script/simulate.ts';

const TESTING = join(import.meta.dirname, 'testing');

/** Installs the package without its native addon next to a program that uses it, and returns the program. */
function installed(version: string): string {
  const name = `better-sqlite3@${version}`;
  const folder = resolve('build', name);
  mkdirSync(folder, { recursive: true });
  for (const file of ['use-better-sqlite3.mjs', 'outcomes.mjs'])
    cpSync(join(TESTING, file), join(folder, file));
  execFileSync('npm', ['install', '--prefix', folder, '--ignore-scripts', '--no-audit', '--no-fund', name]);
  return join(folder, 'use-better-sqlite3.mjs');
}

// The file holds the same program's results with the native addon of version 12.11.1.
it.each(['12.11.1', '13.2.0'])('behaves like better-sqlite3 %s with its native addon', async (version) => {
  const file = installed(version);
  let outcomes: unknown;
  await simulate(1, async (world) => {
    await world.start('user', program(file, { state: (module: { outcomes: object }) => module.outcomes }));
    await world.until(() => world.state('user') !== undefined);
    outcomes = world.state('user');
  });
  expect(outcomes).toEqual(JSON.parse(readFileSync(join(TESTING, 'better-sqlite3.json'), 'utf8')));
});
