import { mkdirSync, readFileSync, readdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { createBackend } from '../../../../runner/create-backend.ts';
import { Sandbox } from '../../../../cli/testing/sandbox.ts';
import { PACKAGES } from './testing/packages.ts';

let sandbox: Sandbox;

beforeAll(() => {
  sandbox = new Sandbox();
  writeFileSync(join(sandbox.directory, 'package.json'), '{}');
  for (const [name, files] of Object.entries(PACKAGES)) {
    const folder = join(sandbox.directory, 'node_modules', name);
    mkdirSync(folder, { recursive: true });
    writeFileSync(join(folder, 'package.json'), JSON.stringify({ name, version: '1.2.3' }));
    for (const [file, text] of Object.entries(files)) writeFileSync(join(folder, file), text);
  }
});
afterAll(() => {
  sandbox.remove();
});

const tried = (...argv: string[]): Promise<number> =>
  sandbox.run(createBackend(sandbox.host()), 'try', ...argv, '--jobs', '1', '--no-shrink');
const written = (path: string): string => readFileSync(join(sandbox.directory, 'lockstep', path), 'utf8');

it("finds the option for a store's file in its types, and shows what the store loses", async () => {
  expect(await tried('hasty-store', '--property', 'confirmedIsKept', '--call', 'keep,find')).toBe(1);
  expect(sandbox.stdout).toContain('hasty-store 1.2.3 works as a store on files');
  expect(sandbox.stdout).toContain('confirmed-is-kept');
  expect(written('hasty-store-confirmed-is-kept.app.mjs')).toContain(
    "new pkg.Store({ journalFile: 'data.json' })",
  );
  expect(readdirSync(sandbox.directory).sort()).toEqual([
    'lockstep',
    'node_modules',
    'package.json',
    'reports',
  ]);
});

it('does not kill a store without files, and prints one JSON document', async () => {
  expect(await tried('memory-store', '--seeds', '1..3', '--json')).toBe(0);
  expect(JSON.parse(sandbox.stdout)).toMatchObject({ verdict: 'passed' });
  expect(written('memory-store-confirmed-is-kept.app.mjs')).toContain('promisify(');
  expect(written('memory-store-confirmed-is-kept.ts')).not.toContain('kill');
});

it('does not kill a store that responds before it writes by design', async () => {
  expect(await tried('lazy-store', '--seeds', '1..10')).toBe(0);
  expect(sandbox.stdout).toContain('writes its files after it has responded');
});

it('has several processes of one machine take a lock', async () => {
  expect(await tried('racy-lock')).toBe(1);
  expect(sandbox.stdout).toContain('2 owners, at ');
});

it('tests a queue package by giving it jobs, and reports a violation of done-at-least-once', async () => {
  expect(await tried('short-queue')).toBe(1);
  expect(sandbox.stdout).toContain('done-at-least-once');
});

it('leaves its best guess for the user to fix, and does not overwrite the edited files', async () => {
  expect(await tried('secret-store')).toBe(2);
  expect(sandbox.stderr).toMatch(/does not work as a store.*\n.*log in first/);
  const file = 'secret-store-confirmed-is-kept.app.mjs';
  const changed = `// mine\n${written(file)}`;
  writeFileSync(join(sandbox.directory, 'lockstep', file), changed);
  expect(await tried('secret-store')).toBe(2);
  expect(sandbox.stderr).toContain('try does not overwrite files');
  expect(written(file)).toBe(changed);
});

it.each([
  [['left-pad'], 'npm install left-pad'],
  [['../secret-store'], 'takes the name of a package'],
  [["a';b"], 'takes the name of a package'],
  [['broken-package'], 'does not load in the simulation: Uncaught Error: no settings'],
  [['picky-store'], 'max is needed'],
  [['hasty-store'], 'new pkg.Store: keep, find'],
  [['hasty-store', '--call', 'keep(),find'], '--call takes the names of methods'],
  [['hasty-store', '--property', 'confirmedIsKept', '--call', 'keep'], 'WRITE,READ'],
  [['hasty-store', '--property', 'fast'], 'confirmedIsKept'],
  [['hasty-store', '--seeds', 'many'], '--seeds'],
])('rejects the arguments %j', async (argv, message) => {
  expect(await tried(...argv)).toBe(2);
  expect(sandbox.stderr).toContain(message);
});
