import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { parse } from 'yaml';
import { createBackend } from '../../../runner/create-backend.ts';
import { Sandbox } from '../../testing/sandbox.ts';

const SYSTEM = 'lockstep/tickets.ts';
const WORKFLOW = '.github/workflows/lockstep.yml';

let sandbox: Sandbox;
beforeEach(() => {
  sandbox = new Sandbox();
});
afterEach(() => {
  sandbox.remove();
});

const run = (...argv: string[]): Promise<number> => sandbox.run(createBackend(sandbox.host()), ...argv);
const pathOf = (file: string): string => join(sandbox.directory, file);

describe('init', () => {
  it('writes a system whose bug the printed command finds, and which passes once it saves first', async () => {
    expect(await run('init')).toBe(0);
    const [, argv = ''] = /npm run sim -- (--system .*)$/m.exec(sandbox.stdout) ?? [];
    expect(await run(...argv.split(' '), '--no-shrink')).toBe(1);
    expect(sandbox.stdout).toContain('no-two-customers-have-the-same-ticket');
    const text = readFileSync(pathOf(SYSTEM), 'utf8');
    const [before, after] = [/( *out\.respond.*\n)( *out\.save.*\n)/, '$2$1'] as const;
    expect(text).toMatch(before);
    writeFileSync(pathOf(SYSTEM), text.replace(before, after));
    expect(await run(...argv.split(' '))).toBe(0);
  });

  it('writes a test and a workflow that runs it with seeds of the commit', async () => {
    await run('init', '--quiet');
    expect(readFileSync(pathOf('lockstep/tickets.test.ts'), 'utf8')).toContain("from './tickets.js'");
    const { jobs } = parse(readFileSync(pathOf(WORKFLOW), 'utf8')) as {
      readonly jobs: { readonly simulate: { readonly steps: readonly { readonly env?: unknown }[] } };
    };
    expect(jobs.simulate.steps.flatMap(({ env }) => env ?? [])).toEqual([
      { LOCKSTEP_GATE_SEED: '${{ github.sha }}' },
    ]);
  });

  it.each([
    ['package-lock.json', '', ['npm ci', 'npx vitest run lockstep']],
    [
      'bun.lock',
      '',
      ['npm install --global bun', 'bun install --frozen-lockfile', 'bunx vitest run lockstep'],
    ],
    [
      'yarn.lock',
      'yarn@4.9.1+sha512.ab',
      [
        'npm install --global --force corepack && corepack enable',
        'yarn install --immutable',
        'yarn vitest run lockstep',
      ],
    ],
    [
      'package-lock.json',
      'pnpm@10.2.0',
      ['npm install --global pnpm@10.2.0', 'pnpm install --frozen-lockfile', 'pnpm exec vitest run lockstep'],
    ],
  ])('writes the workflow for %s and the packageManager %j', async (lock, packageManager, commands) => {
    writeFileSync(pathOf(lock), '');
    writeFileSync(pathOf('package.json'), JSON.stringify({ packageManager }));
    await run('init');
    expect(readFileSync(pathOf(WORKFLOW), 'utf8').match(/(?<=- run: ).*/g)).toEqual([
      'sudo sysctl -w kernel.apparmor_restrict_unprivileged_userns=0',
      ...commands,
    ]);
    expect(sandbox.stdout).toContain(commands.at(-1));
  });

  it.each([
    ['node --test', 'npm run test'],
    ['echo "Error: no test specified" && exit 1', 'npx vitest run lockstep'],
  ])('ends the workflow of a project whose tests are %j with %s', async (test, last) => {
    writeFileSync(pathOf('package.json'), JSON.stringify({ scripts: { test } }));
    await run('init');
    expect(
      readFileSync(pathOf(WORKFLOW), 'utf8')
        .match(/(?<=- run: ).*/g)
        ?.at(-1),
    ).toBe(last);
  });

  it('names the packages for the test that are not installed', async () => {
    mkdirSync(pathOf('node_modules/vitest'), { recursive: true });
    writeFileSync(pathOf('node_modules/vitest/index.js'), '');
    await run('init');
    expect(sandbox.stdout).toMatch(/^ {2}for the test {2}npm install --save-dev fast-check@5$/m);
  });

  it('lists the available examples if an unknown one is requested', async () => {
    expect(await run('init', 'postgress')).toBe(2);
    expect(sandbox.stderr).toContain(
      "init takes tickets, postgres, service or nothing, not 'postgress'; did you mean postgres?",
    );
  });

  it('refuses a test command for an example', async () => {
    expect(await run('init', 'postgres', '--', 'npm', 'test')).toBe(2);
    expect(sandbox.stderr).toContain('init postgres takes no test command');
  });

  it('writes nothing if one of its files exists, and names that file', async () => {
    mkdirSync(pathOf('lockstep'));
    writeFileSync(pathOf(SYSTEM), 'mine');
    expect(await run('init')).toBe(2);
    expect(sandbox.stderr).toContain(`and found ${SYSTEM}`);
    expect(readFileSync(pathOf(SYSTEM), 'utf8')).toBe('mine');
    expect(existsSync(pathOf(WORKFLOW))).toBe(false);
  });
});
