import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { withActualCommand } from './command-name.ts';
import { packageManagerFor } from './package-manager.ts';

it.each([
  ['pnpm exec lockstep', { 'pnpm-lock.yaml': '', 'api/package.json': '{}' }],
  ['yarn lockstep', { 'package.json': '\ufeff{ "packageManager": "yarn@4.19.0" }' }],
  ['npx --no-install lockstep', { 'yarn.lock': '', 'api/package-lock.json': '' }],
  ['npx --no-install lockstep', { 'yarn.lock': '', 'api/.git': '' }],
])('the command in the folder api is %s with the files %j', (command, files: Record<string, string>) => {
  const root = mkdtempSync(join(tmpdir(), 'lockstep-manager-'));
  onTestFinished(() => {
    rmSync(root, { recursive: true });
  });
  mkdirSync(join(root, 'api'));
  for (const [name, text] of Object.entries(files)) writeFileSync(join(root, name), text);
  expect(packageManagerFor(join(root, 'api')).lockstep).toBe(command);
});

it('descriptions stay aligned after a longer command', () => {
  const help = 'npm run sim -- list       names\nnpm run -s sim -- --json  data';
  expect(withActualCommand(help, 'pnpm exec lockstep').split('\n')).toEqual([
    'pnpm exec lockstep list       names',
    'pnpm exec lockstep --json     data',
  ]);
});
