import { cpSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { runDocumentSchema } from '../../reports/testing/document-schemas.ts';
import { createBackend } from '../create-backend.ts';
import { Sandbox } from '../../cli/testing/sandbox.ts';

const EXAMPLE = fileURLToPath(new URL('../../examples/lock.ts', import.meta.url));
/** The first seed that finds the bug of the example. */
const FAILING = 4;

let sandbox: Sandbox;

beforeEach(() => {
  sandbox = new Sandbox();
  cpSync(EXAMPLE, join(sandbox.directory, 'lock.ts'));
});
afterEach(() => {
  sandbox.remove();
});

const run = (...argv: string[]): Promise<number> => sandbox.run(createBackend(sandbox.host()), ...argv);
const text = (path: string): string => readFileSync(join(sandbox.directory, path), 'utf8');

describe('a scenario’s file names its system', () => {
  const named = (system: string): Promise<number> => {
    const lines = ['name: mine', 'summary: mine', `system: ${JSON.stringify(system)}`, 'duration: 2s'];
    writeFileSync(join(sandbox.directory, 'a folder', 'mine.yaml'), `${lines.join('\n')}\n`);
    return run('--scenario', 'a folder/mine.yaml', '--seed', '1');
  };
  const module = (): string => join(sandbox.directory, 'a folder', 'lock.ts');

  beforeEach(() => {
    mkdirSync(join(sandbox.directory, 'a folder'));
    cpSync(EXAMPLE, module());
  });

  it('by a relative path, an absolute path or a file: URL, even with spaces in them', async () => {
    for (const system of ['lock.ts', '../lock.ts', module(), pathToFileURL(module()).href]) {
      expect(await named(system)).toBe(0);
      expect(sandbox.stdout).toContain("--scenario 'a folder/mine.yaml'");
    }
  });

  it.each([
    ['./no.ts', 'a folder/no.ts: there is no such file'],
    ['/nowhere/lock.ts', '/nowhere/lock.ts: there is no such file'],
    [pathToFileURL('/nowhere/a b.ts').href, `${resolve('/nowhere/a b.ts')}: there is no such file`],
    ['file:///a%2Fb.ts', 'file:///a%2Fb.ts is not a local file'],
    ['./lock', 'a folder/lock: there is no such file'],
    ['../a folder', 'a folder: it is a folder'],
  ])(
    'and the error for the unusable path %s names both the scenario and the module',
    async (system, message) => {
      expect(await named(system)).toBe(2);
      expect(sandbox.stderr).toContain(`error: ${message}`);
      expect(sandbox.stderr).toContain(`a folder/mine.yaml names it: system: ${system}`);
    },
  );

  it('and --system accepts the same forms, and prints commands with the resolved path', async () => {
    const failing = ['--system', pathToFileURL(module()).href, '--seed', String(FAILING)];
    expect(await run(...failing, '--no-shrink')).toBe(1);
    expect(sandbox.stdout).toContain(`--system '${module()}'`);
    expect(await run(...failing, '--json')).toBe(1);
    const { shrunk } = runDocumentSchema.parse(JSON.parse(sandbox.stdout));
    expect(text(shrunk?.scenario ?? '')).toContain('system: ../../../a folder/lock.ts\n');
    expect(await run('--scenario', shrunk?.scenario ?? '', '--seed', String(shrunk?.seed))).toBe(1);
  });
});
