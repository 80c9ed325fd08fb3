import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { expect, it } from 'vitest';
import { ON_LINUX } from '../../dev/vitest/host.ts';
import { temporaryProject } from '../../platform/testing/temporary-project.ts';
import type { ProjectTree } from '../../platform/testing/temporary-project.ts';
import { installAndBuild } from './install.ts';

const STUB = fileURLToPath(new URL('testing/package-manager.sh', import.meta.url));

/** Installs a project on a machine that has only stubs of these programs, and returns their calls. */
async function callsFor(
  tree: ProjectTree,
  programs = 'npm pnpm yarn bun corepack',
  ending = '',
): Promise<string[]> {
  const links = Object.fromEntries(programs.split(' ').map((name) => [`bin/${name}`, `-> ${STUB}`]));
  const folder = temporaryProject({ ...tree, ...links, calls: '' });
  await installAndBuild(folder, 'v1', { PATH: join(folder, 'bin'), ENDING: ending });
  return readFileSync(join(folder, 'calls'), 'utf8').match(/.+/g) ?? [];
}

const BUILD = { scripts: { build: 'tsc' } };

it.runIf(ON_LINUX).each<[ProjectTree, string[]]>([
  [{ 'package.json': 'not JSON' }, []],
  [{ 'package.json': `\uFEFF${JSON.stringify(BUILD)}` }, ['npm run build']],
  [
    { 'package.json': { workspaces: [] }, 'package-lock.json': '', '.yarnrc.yml': '' },
    ['development npm ci --include=dev --no-audit --no-fund', 'npm run build --workspaces --if-present'],
  ],
  [
    { 'pnpm-lock.yaml': '', 'pnpm-workspace.yaml': '' },
    ['development pnpm install --frozen-lockfile', 'pnpm --recursive --if-present run build'],
  ],
  [{ 'yarn.lock': '' }, ['development yarn install --frozen-lockfile']],
  [{ 'yarn.lock': '', '.yarnrc.yml': '' }, ['development yarn install --immutable']],
  [
    { 'yarn.lock': '', 'package.json': { packageManager: 'yarn@1.22.0' } },
    ['development yarn install --frozen-lockfile'],
  ],
  [
    { 'yarn.lock': '', 'package.json': { packageManager: 'yarn@4.1.0' } },
    ['development corepack yarn install --immutable'],
  ],
  [
    { 'bun.lock': '', 'package.json': { packageManager: 'other@1.0.0' } },
    ['development bun install --frozen-lockfile'],
  ],
  [{ 'package.json': { ...BUILD, packageManager: 'pnpm@9.0.0' } }, ['pnpm run build']],
])('installs %j with %j', async (tree, calls) => {
  expect(await callsFor(tree)).toEqual(calls);
});

it.runIf(ON_LINUX)('falls back on Corepack only for the managers that it provides', async () => {
  const withCorepack = (name: string) =>
    callsFor({ 'package.json': { ...BUILD, packageManager: `${name}@9.0.0` } }, 'corepack');
  expect(await withCorepack('pnpm')).toEqual(['corepack pnpm run build']);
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

it.runIf(ON_LINUX)('gives the scripts no address of a real server', async () => {
  const folder = temporaryProject({
    'package.json': BUILD,
    'package-lock.json': '',
    'bin/npm': `-> ${STUB}`,
  });

  await installAndBuild(folder, 'v1', {
    PATH: join(folder, 'bin'),
    ENDING: 'echo $PRIMARY $DATABASE_URL $PGHOST $PGSERVICE $DB_HOST $DB_URL $npm_config_registry >> seen',
    PRIMARY: 'postgresql://ann:secret@127.0.0.1/shop?host=/run/postgresql',
    DATABASE_URL: 'libsql://127.0.0.1',
    DB_URL: 'file:./dev.db',
    PGSERVICE: 'shop',
    PGHOST: '/run/postgresql',
    DB_HOST: '127.0.0.1:5432',
    npm_config_registry: 'http://127.0.0.1:4873/',
  });

  const host = 'no-server-for-an-old-release.invalid';
  const line = `postgresql://${host} libsql://${host} ${host} ${host} ${host} file:./dev.db http://127.0.0.1:4873/\n`;
  expect(readFileSync(join(folder, 'seen'), 'utf8')).toBe(line + line);
});
