import { join } from 'node:path';
import { expect, it } from 'vitest';
import { temporaryProject } from '../../../../../platform/testing/temporary-project.ts';
import { expectMigrate, resolveMigration } from './migration.ts';

it('accepts only a text, or a command with known options', () => {
  for (const migrate of [undefined, 'make all', { command: 'make', cwd: '.' }]) expectMigrate('db', migrate);
  for (const migrate of [null, 1, ' ', {}, { command: '' }])
    expect(() => expectMigrate('db', migrate)).toThrow('db: migrate must be a command');
  expect(() => expectMigrate('db', { command: 'make', dir: '.' })).toThrow("no option 'dir'");
});

it('finds the folder and the variables of a command, also in an earlier release', async () => {
  const root = temporaryProject({
    'package.json': {},
    'src/a.env': 'A=1\nB=1\nC=1',
    'src/b.env': 'B=2',
    'old/package.json': {},
  });
  const command = { kind: 'command', command: 'make all', cwd: root, env: {} };
  expect(await resolveMigration(undefined, root)).toBeNull();
  expect(await resolveMigration('make all', `${root}/src`, { program: () => null })).toEqual(command);
  const options = { command: 'make all', cwd: 'src', envFile: ['a.env', 'b.env'], env: { C: '3' } };
  const env = { A: '1', B: '2', C: '3' };
  expect(await resolveMigration(options, root)).toEqual({ ...command, cwd: join(root, 'src'), env });
  expect(await resolveMigration(options, root, { program: () => join(root, 'old/package.json') })).toEqual({
    ...command,
    cwd: join(root, 'old'),
    env,
  });
  for (const cwd of ['none', 'package.json'])
    await expect(resolveMigration({ ...options, cwd }, root)).rejects.toThrow('there is no such folder');
  await expect(resolveMigration('none.ts', root)).rejects.toThrow('there is no such file');
});

it('bundles the script of an earlier release, and names the line that does not compile', async () => {
  const root = temporaryProject({
    'now.mts': "import './lib/broken.cjs';",
    'lib/broken.cjs': '\nlet = = 1;',
    'old.mjs': "console.log('#! old');",
  });
  expect(await resolveMigration('now.mts', root, { program: () => join(root, 'old.mjs') })).toEqual({
    kind: 'script',
    file: join(root, 'old.mjs'),
    code: expect.stringContaining('#! old') as unknown,
  });
  await expect(resolveMigration('now.mts', root)).rejects.toMatchObject({
    position: { file: join(root, 'lib/broken.cjs'), line: 2 },
  });
});
