import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { createBackend } from '../../runner/create-backend.ts';
import { block, timeless, transcript } from './testing/readme.ts';
import { Sandbox } from '../../cli/testing/sandbox.ts';

const FILE = 'new-version.yaml';

let sandbox: Sandbox;

beforeAll(() => {
  sandbox = new Sandbox();
  for (const name of ['lamps.ts', 'lamp-shop.ts', FILE])
    writeFileSync(join(sandbox.directory, name), block(name));
});
afterAll(() => {
  sandbox.remove();
});

const run = (...argv: string[]): Promise<number> => {
  sandbox.stdout = '';
  return sandbox.run(createBackend(sandbox.host()), ...argv);
};

it('shows how a program misses an objective', { timeout: 120_000 }, async () => {
  expect(await run('--scenario', `./${FILE}`, '--seeds', '1..5', '--jobs', '1')).toBe(1);
  const shown = transcript('new-version').join('\n');
  expect(shown).toContain('expected ');
  expect(timeless(sandbox.stdout).join('\n')).toContain(shown);
});

it('names an objective that all runs meet', { timeout: 120_000 }, async () => {
  const text = readFileSync(join(sandbox.directory, FILE), 'utf8').replace('outage: 3s', 'outage: 8s');
  writeFileSync(join(sandbox.directory, 'later.yaml'), text);
  expect(await run('--scenario', './later.yaml', '--seeds', '1..5', '--jobs', '1')).toBe(0);
});
