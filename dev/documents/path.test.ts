import { readFileSync } from 'node:fs';
import { join, posix } from 'node:path';
import { afterEach, describe, expect, it, vi } from 'vitest';
import { EffectList } from '../../sim/world/state/effects.ts';
import { createBackend } from '../../runner/create-backend.ts';
import { ROOT } from './testing/readme.ts';
import { Sandbox } from '../../cli/testing/sandbox.ts';

/** The files in the two tables of the section that follows a seed through the code. */
const [CALLED = [], IMPORTED = []] = tablesOf('From `--seed 42` to a message handler');

/** The files that the first column of each table of a section names. */
function tablesOf(title: string): readonly (readonly string[])[] {
  const page = readFileSync(join(ROOT, 'docs/architecture.md'), 'utf8');
  const [, section = ''] = page.split(`## ${title}\n`);
  const [text = ''] = section.split('\n## ');
  return text
    .split('\n\n')
    .filter((part) => part.startsWith('| file'))
    .map((table) => [...table.matchAll(/^\| `([^`]+)`/gm)].map(([, file = '']) => file));
}

/** Returns the files that a file imports or, for a module's index, re-exports from. */
function importsOf(file: string): readonly string[] {
  const source = readFileSync(join(ROOT, file), 'utf8');
  return [...source.matchAll(/(?: from |import\()'(\.[^']+)'/g)]
    .map(([, path = '']) => posix.join(posix.dirname(file), path))
    .flatMap((path) => (path.endsWith('/index.ts') ? importsOf(path) : [path]));
}

describe('the documented path from a seed to a message handler', () => {
  const { stackTraceLimit } = Error;
  afterEach(() => {
    Error.stackTraceLimit = stackTraceLimit;
    vi.restoreAllMocks();
  });

  it('lists the files of the call stack, with at most six before the world', async () => {
    Error.stackTraceLimit = 100;
    const [handler = ''] = CALLED.slice(-1);
    let stack = '';
    const add: unknown = Reflect.get(EffectList.prototype, 'add');
    if (typeof add !== 'function') throw new Error('effects are gathered in another way');
    // Capture the call stack when the handler sends its response, because it then contains all callers.
    vi.spyOn(EffectList.prototype, 'add').mockImplementation(function (this: unknown, ...effect) {
      const now = stack === '' ? (new Error().stack ?? '').replaceAll('\\', '/') : '';
      const at = now.indexOf(`/${handler}:`);
      if (at >= 0) stack = now.slice(at);
      Reflect.apply(add, this, effect);
    });
    const sandbox = new Sandbox();
    await sandbox.run(
      createBackend(sandbox.host()),
      '--seed',
      '42',
      '--scenario',
      'calm',
      '--duration',
      '5s',
    );
    sandbox.remove();
    const calls = [...stack.matchAll(/\/((?:cli|runner|sim|scenarios|core)\/[\w/-]+\.ts):/g)]
      .map(([, file = '']) => file)
      .filter((file) => !file.endsWith('.test.ts') && !file.includes('/testing/'));
    const [main = '', ...others] = CALLED;
    expect(new Set(calls)).toEqual(new Set(others));
    expect(importsOf(main)).toContain(others[0]);
    expect(CALLED.indexOf('sim/world/world.ts')).toBeLessThanOrEqual(6);
  });

  it('reaches the system through a chain of imports', () => {
    expect(IMPORTED.length).toBeGreaterThan(2);
    expect(importsOf(CALLED[0] ?? '')).toContain(IMPORTED[0]);
    for (const [at, file] of IMPORTED.slice(1).entries())
      expect(importsOf(IMPORTED[at] ?? '')).toContain(file);
    expect(importsOf(IMPORTED.at(-1) ?? '')).toContain(CALLED.at(-1));
  });
});

describe('the documented path of an HTTP request to PostgreSQL', () => {
  const page = readFileSync(join(ROOT, 'extensions/programs/databases/postgres/README.md'), 'utf8');
  const section = page.split('\n## ').find((text) => text.startsWith('From an HTTP request')) ?? '';
  const rows = [...section.matchAll(/^\| `([^`]+)` +\| `(\w+)`/gm)];

  it('names functions that its files define', () => {
    expect(rows.length).toBeGreaterThan(10);
    const missing = rows.filter(([, file = '', name = '']) => {
      const definition = new RegExp(`^\\s*(\\w+ )*${name}\\((.*[({])?$`, 'm');
      return !definition.test(readFileSync(join(ROOT, 'extensions/programs', file), 'utf8'));
    });
    expect(missing.map(([row]) => row)).toEqual([]);
  });
});
