import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { STARTER_FILES } from '../../cli/commands/init/starter-files.ts';
import { Sandbox } from '../../cli/testing/sandbox.ts';
import type { KeptTest } from '../../reports/index.ts';
import { createBackend } from '../create-backend.ts';
import { keepScenario } from './keep-scenario.ts';

let sandbox: Sandbox;
beforeEach(() => {
  sandbox = new Sandbox();
});
afterEach(() => sandbox.remove());

const read = (path: string): string => readFileSync(join(sandbox.directory, path), 'utf8');
const run = (...argv: string[]): Promise<number> => sandbox.run(createBackend(sandbox.host()), ...argv);
const failingSeed = (system: string) =>
  sandbox.failingSeed(createBackend(sandbox.host()), '--system', system);

function write(files: Record<string, string>): void {
  for (const [path, text] of Object.entries(files)) {
    mkdirSync(dirname(join(sandbox.directory, path)), { recursive: true });
    writeFileSync(join(sandbox.directory, path), text);
  }
}

describe('--keep', () => {
  const buggy = STARTER_FILES[0]?.text ?? '';
  const fixed = buggy.replace(/( +out\.respond.*\n)( +out\.save.*\n)/, '$2$1');

  it('stores a scenario that fails from its new folder until the bug is fixed', async () => {
    write({ "ann's #1/tickets.ts": buggy });
    const seed = await failingSeed("ann's #1/tickets.ts");
    expect(
      await run('--system', "ann's #1/tickets.ts", '--seeds', `${seed}..${seed}`, '--keep', '--json'),
    ).toBe(1);
    const { failures } = JSON.parse(sandbox.stdout) as { failures: { shrunk: { kept: KeptTest } }[] };
    const { scenario = '', test = '' } = failures[0]?.shrunk.kept ?? {};
    expect(dirname(scenario)).toBe("ann's #1/regressions");
    expect(read(test)).toContain(`'./${scenario.replace(/.*\//, '')}', { runs: 1, requireComplete: true }`);
    expect(await run('--scenario', scenario)).toBe(1);
    write({ "ann's #1/tickets.ts": fixed });
    expect(await run('--scenario', scenario)).toBe(0);
  });

  it('stores a shrunk scenario whose bug is already fixed', async () => {
    write({ 'tickets.ts': buggy });
    const seed = await failingSeed('tickets.ts');
    await run('--system', 'tickets.ts', '--seed', seed);
    write({ 'tickets.ts': fixed });
    expect(await run('--scenario', `reports/out/tickets-${seed}/scenario.yaml`, '--keep')).toBe(0);
    const [, scenario = ''] = /^ {2}scenario +(regressions\/.*)$/m.exec(sandbox.stdout) ?? [];
    write({ 'tickets.ts': buggy });
    expect(await run('--scenario', scenario)).toBe(1);
  });

  it('writes nothing if a generated run passes', async () => {
    write({ 'tickets.ts': fixed });
    expect(await run('--system', 'tickets.ts', '--seed', '1', '--keep')).toBe(0);
    expect(existsSync(join(sandbox.directory, 'regressions'))).toBe(false);
  });

  it('is refused together with --no-shrink', async () => {
    expect(await run('--seed', '1', '--keep', '--no-shrink')).toBe(2);
    expect(sandbox.stderr).toContain('--keep cannot be used with --no-shrink');
  });
});

describe('the regression test that --keep writes for a scenario', () => {
  const failure = { scenario: 'out/scenario.yaml', text: 'system: controllers\n', property: 'one-leader' };
  const manifest = (test: string): Record<string, string> => ({
    'package.json': JSON.stringify({ scripts: { test } }),
  });

  it.each([
    [
      'a gate',
      { ...manifest('vitest'), 'a.test.ts': '', 'sim/b.spec.js': "require('lockstep/jest')" },
      'sim/NAME.spec.js',
      "require('lockstep/jest')",
    ],
    [
      'a jest test',
      { ...manifest('jest'), 'src/a/b.spec.ts': "import a from 'a';" },
      'src/a/NAME.spec.ts',
      "from 'lockstep/jest'",
    ],
    [
      'a vitest test, not one of Playwright',
      { ...manifest('vitest run'), 'e2e/a.spec.ts': "import '@playwright/test';", 'test/a.test.ts': '' },
      'test/NAME.test.ts',
      "from 'lockstep/vitest'",
    ],
    [
      'a node:test test',
      { ...manifest('node --test test/'), 'test/a.test.js': "require('node:test')" },
      'test/NAME.test.js',
      "require('lockstep/node-test')",
    ],
    [
      'no test of another package',
      { ...manifest('jest'), 'web/package.json': '{}', 'web/a.test.ts': '' },
      'lockstep/regressions/NAME.test.js',
      "require('lockstep/jest')",
    ],
    [
      'no mocha test',
      { ...manifest('mocha'), 'test/a.test.js': '' },
      'lockstep/regressions/NAME.test.mjs',
      "from 'lockstep/node-test'",
    ],
  ])('follows the test conventions of a project (case: %s)', (_model, files, path, entry) => {
    write(files);
    const { test } = keepScenario(failure, sandbox.directory);
    expect(test.replace(/one-leader-[\da-f]{6}/, 'NAME')).toBe(path);
    expect(read(test)).toContain(entry);
  });

  it('names the package that a vitest gate still needs', () => {
    write(manifest('vitest'));
    expect(keepScenario(failure, sandbox.directory).install).toBe('npm install --save-dev fast-check@5');
  });

  it('is not overwritten when --keep stores the same failure again', () => {
    const { test } = keepScenario(failure, sandbox.directory);
    write({ [test]: 'edited' });
    expect(keepScenario(failure, sandbox.directory).test).toBe(test);
    expect(read(test)).toBe('edited');
  });
});

describe('a kept scenario', () => {
  const keep = (text: string, property = 'safe') =>
    keepScenario({ scenario: 'out/scenario.yaml', text, property }, sandbox.directory);

  it.each([
    ['name: x', 'lockstep/regressions', 'name: x'],
    ['system: 5', 'lockstep/regressions', 'system: 5'],
    ['system: lockstep:raft', 'lockstep/regressions', 'system: lockstep:raft'],
    ['system: ../src/a.ts # own', 'src/regressions', 'system: ../a.ts # own'],
    ["system: '../a #1.ts'", 'regressions', 'system: "../a #1.ts"'],
  ])('with %j is stored in %s', (text, folder, kept) => {
    const { scenario } = keep(text);
    expect(dirname(scenario)).toEqual(folder);
    expect(read(scenario)).toEqual(kept);
  });

  it('has a short name that depends on its content, but not on the code that shrank it', () => {
    const nameOf = (code: string, seed: number) =>
      keep(`shrunkWith: ${code}\nseed: ${seed}`, 'x'.repeat(99)).scenario;
    expect(nameOf('old', 1)).toMatch(/\/x{60}-\w{6}\.yaml$/);
    expect(nameOf('new', 1)).toBe(nameOf('old', 1));
    expect(nameOf('old', 2)).not.toBe(nameOf('old', 1));
  });

  it('has a test that quotes an apostrophe, and needs no further package', () => {
    const { test, install } = keep('name: x', "it's-safe");
    expect(read(test)).toEqual(expect.stringContaining(`gate("it's-safe holds", "./it's-safe-`));
    expect(install).toBeUndefined();
  });
});

it.each([
  ['0/20', 10],
  ['2/20', 30],
])('the test of a scenario whose nearby runs failed at the rate %s makes %i of them', (rate, runs) => {
  const text = `name: a\nshrunkWith: { property: p, nearby: ${rate} }\n`;
  const { test } = keepScenario({ scenario: 'a.yaml', text, property: 'p' }, sandbox.directory);
  expect(read(test)).toContain(`nearbyRuns: ${runs} }`);
});
