import { mkdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { expect, it } from 'vitest';
import { createBackend } from '../../../runner/create-backend.ts';
import { block, timeless, transcript } from '../../../dev/documents/testing/readme.ts';
import { Sandbox } from '../../testing/sandbox.ts';

const ROOT = fileURLToPath(new URL('../../..', import.meta.url));

const sandbox = new Sandbox();
const run = (...argv: string[]): Promise<number> => sandbox.run(createBackend(sandbox.host()), ...argv);
const pathOf = (file: string): string => join(sandbox.directory, file);

it('writes a service with PostgreSQL, beside the other example, whose bug is found as the manual shows', async () => {
  await run('init', '--quiet');
  expect(await run('init', 'postgres')).toBe(0);
  expect(sandbox.stdout).toContain('npm install pg');
  mkdirSync(pathOf('node_modules'));
  symlinkSync(join(ROOT, 'node_modules/pg'), pathOf('node_modules/pg'));
  const [, argv = ''] = /npm run sim -- (--system .*system\.ts --seeds \S+)/.exec(sandbox.stdout) ?? [];
  // The machine may be slow.
  expect(await run(...argv.split(' '), '--shrink-for', '5m')).toBe(1);
  const shown = transcript('the last lamp');
  const said = timeless(sandbox.stdout);
  expect(said.slice(said.indexOf(shown[0] ?? ''))).toEqual(expect.arrayContaining(shown));
  expect(readFileSync(pathOf('lockstep/system.ts'), 'utf8')).toBe(block('lockstep/system.ts'));
  const file = pathOf('lockstep/shop.ts');
  writeFileSync(file, readFileSync(file, 'utf8').replace('where id = $1', 'where id = $1 for update'));
  expect(await run(...argv.replace(/--seeds .*/, '--seed 2').split(' '))).toBe(0);
  sandbox.remove();
});
