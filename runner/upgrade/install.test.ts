import { spawn } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { expect, it } from 'vitest';
import { ON_LINUX } from '../../dev/vitest/host.ts';
import { ProgramError } from '../../platform/programs/program-error.ts';
import type { ScriptView } from '../../platform/programs/script-view.ts';
import { temporaryProject } from '../../platform/testing/temporary-project.ts';
import type { ProjectTree } from '../../platform/testing/temporary-project.ts';
import { installAndBuild } from './install.ts';

const STUB = fileURLToPath(new URL('testing/package-manager.sh', import.meta.url));

/** A stub of a view, which marks its calls. */
const VIEW: ScriptView = {
  spawn: ([file, ...args], options) =>
    spawn(file, args, { ...options, env: { ...options.env, PLACE: 'view:' } }),
  explain: () => Promise.resolve([]),
  close: () => Promise.resolve(),
};

/** Installs a project on a machine that has only stubs of these programs, and returns their calls. */
async function callsFor(
  tree: ProjectTree,
  programs = 'npm pnpm yarn bun corepack',
  ending = '',
  openView = () => Promise.resolve(VIEW),
): Promise<string[]> {
  const links = Object.fromEntries(programs.split(' ').map((name) => [`bin/${name}`, `-> ${STUB}`]));
  const folder = temporaryProject({ ...tree, ...links, calls: '' });
  const env = { PATH: join(folder, 'bin'), ENDING: ending };
  await installAndBuild(folder, { release: 'v1', env, openView, remedy: 'Build it.' });
  return readFileSync(join(folder, 'calls'), 'utf8').match(/.+/g) ?? [];
}

const BUILD = { scripts: { build: 'tsc' } };

it.runIf(ON_LINUX).each<[ProjectTree, string[]]>([
  [{ 'package.json': 'not JSON' }, []],
  [{ 'package.json': `\uFEFF${JSON.stringify(BUILD)}` }, ['view: npm run build']],
  [
    {
      'package.json': { workspaces: [] },
      'package-lock.json': '',
      '.yarnrc.yml': '',
      'a/package.json': BUILD,
    },
    [
      'development npm ci --include=dev --no-audit --no-fund --ignore-scripts',
      'view: npm run build --workspaces --if-present',
    ],
  ],
  [
    { 'pnpm-lock.yaml': '', 'pnpm-workspace.yaml': '', 'a/package.json': BUILD },
    [
      'development pnpm install --frozen-lockfile --ignore-scripts',
      'view: pnpm --recursive --if-present run build',
    ],
  ],
  [{ 'yarn.lock': '' }, ['development yarn install --frozen-lockfile --ignore-scripts']],
  [{ 'yarn.lock': '', '.yarnrc.yml': '' }, ['development yarn install --immutable --mode=skip-build']],
  [
    { 'yarn.lock': '', 'package.json': { packageManager: 'yarn@1.22.0' } },
    ['development yarn install --frozen-lockfile --ignore-scripts'],
  ],
  [
    { 'yarn.lock': '', 'package.json': { packageManager: 'yarn@4.1.0' } },
    ['development corepack yarn install --immutable --mode=skip-build'],
  ],
  [
    { 'bun.lock': '', 'package.json': { packageManager: 'other@1.0.0' } },
    ['development bun install --frozen-lockfile --ignore-scripts'],
  ],
  [{ 'package.json': { ...BUILD, packageManager: 'pnpm@9.0.0' } }, ['view: pnpm run build']],
])('installs %j with %j', async (tree, calls) => {
  expect(await callsFor(tree)).toEqual(calls);
});

const DOWNLOAD = 'development bun install --frozen-lockfile --ignore-scripts';

it
  .runIf(ON_LINUX)
  .each<ProjectTree>([
    { 'package.json': { scripts: { prepare: 'husky' } } },
    { 'packages/a/package.json': { scripts: { postinstall: 'migrate' } } },
    { 'node_modules/a/package.json': { scripts: { install: 'make' } } },
    { 'node_modules/a/binding.gyp': '' },
  ])('installs again in a view for the script in %j', async (tree) => {
  expect(await callsFor({ ...tree, 'bun.lock': '' })).toEqual([
    DOWNLOAD,
    'view: development bun install --frozen-lockfile',
  ]);
});

it
  .runIf(ON_LINUX)
  .each<ProjectTree>([
    { 'yarn.lock': 'a:\n  resolution: "a@https://example.com/a.git#commit=cabb19f"\n', '.yarnrc.yml': '' },
    { 'yarn.lock': 'a:\n  resolved "git+ssh://git@example.com/a.git#cabb19f"\n' },
    { 'yarn.lock': '', '.yarnrc.yml': 'plugins:\n  - path: after-install.cjs\n' },
    { 'pnpm-lock.yaml': '', '.pnpmfile.cjs': '' },
  ])('downloads nothing outside a view if that would run the code of %j', async (tree) => {
  expect(await callsFor(tree)).toEqual([expect.stringMatching(/^view: .* install/)]);
});

it.runIf(ON_LINUX)('lets a git dependency prepare itself in a view', async () => {
  const lock = '{ "resolved": "git+ssh://git@example.com/a.git#cabb19f" }';
  expect((await callsFor({ 'package-lock.json': lock })).at(-1)).toMatch(/^view: development npm ci/);
});

it.runIf(ON_LINUX)('needs no view if no script would run', async () => {
  const tree = {
    'bun.lock': '',
    'package.json': { scripts: { test: 'vitest' } },
    'node_modules/a/package.json': { scripts: { prepare: 'husky', build: 'tsc' } },
    'node_modules/a/first': '-> ..',
    'node_modules/a/second': '-> ..',
  };
  expect(await callsFor(tree, 'bun', '', () => expect.unreachable())).toEqual([DOWNLOAD]);
});

it.runIf(ON_LINUX)('falls back on Corepack only for the managers that it provides', async () => {
  const withCorepack = (name: string) =>
    callsFor({ 'package.json': { ...BUILD, packageManager: `${name}@9.0.0` } }, 'corepack');
  expect(await withCorepack('pnpm')).toEqual(['view: corepack pnpm run build']);
  for (const name of ['npm', 'bun'])
    await expect(withCorepack(name)).rejects.toThrow(`v1 needs ${name}, which is not in PATH`);
});

it.runIf(ON_LINUX).each(['', 'echo Clean install a project >&2;'])(
  'shows the last lines of a failure, without the help of npm',
  async (help) => {
    const lines = [...'abcdefghijklmn'];
    await expect(
      callsFor({ 'package-lock.json': '' }, 'npm', `printf '%s\\n \\n' ${lines.join(' ')}; ${help} exit 1`),
    ).rejects.toMatchObject({
      message: '--upgrade-from: the dependencies of v1 cannot be installed: npm ci --include=dev reports',
      notes: lines.slice(2),
    });
  },
);

it.runIf(ON_LINUX)('runs no script on a machine without views, and names the remedies', async () => {
  const refuse = () => Promise.reject(new ProgramError('there is no view.\nPermit one.', null));
  await expect(callsFor({ 'package.json': BUILD }, 'npm', 'exit 1', refuse)).rejects.toMatchObject({
    message: '--upgrade-from: v1 has install or build scripts, but there is no view.',
    notes: ['Permit one.', 'Build it.'],
  });
});
