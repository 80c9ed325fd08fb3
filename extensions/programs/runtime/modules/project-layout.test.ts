import { join } from 'node:path';
import { expect, it } from 'vitest';
import { relativePath } from '../../../../reports/paths.ts';
import { temporaryProject } from '../../../../platform/testing/temporary-project.ts';
import { ProjectLayout } from './project-layout.ts';

const FILES = [
  'repo/api/src/a.js',
  'repo/api/a.js',
  'repo/api/b.js',
  'repo/lib/a.js',
  'store/node_modules/p/a.js',
];
const TREE = { 'repo/api/package.json': {}, ...Object.fromEntries(FILES.map((file) => [file, ''])) };
const IN_WORKSPACE = '/app/api/src /app/api/src/a.js /app/api/a.js /app/api/b.js /app/lib/a.js';

it.each([
  [{ 'repo/pnpm-workspace.yaml': '' }, false, '/ /a.js /.outside/1/a.js /b.js /.outside/2/lib/a.js'],
  [{}, true, '/app/src /app/src/a.js /app/a.js /app/b.js /.outside/1/lib/a.js'],
  [{ 'repo/pnpm-workspace.yaml': '' }, true, IN_WORKSPACE],
  [{ 'repo/package.json': '\uFEFF{ "workspaces": [] }' }, true, IN_WORKSPACE],
])(
  'gives each file one path that leads back to it, with %j and a working directory: %s',
  (files, isWorkingDirectory, expected) => {
    const root = temporaryProject({ ...TREE, ...files });
    const layout = new ProjectLayout(join(root, 'repo/api/src'), isWorkingDirectory);
    const paths = FILES.map((file) => layout.machinePath(join(root, file)));
    expect([layout.directory, ...paths].join(' ')).toBe(`${expected} /node_modules/p/a.js`);
    for (const [at, path] of paths.entries())
      expect(layout.candidates(path).map((each) => relativePath(root, each))).toContain(FILES[at]);
  },
);

it('shows nothing outside the project but the packages of its modules', () => {
  const root = temporaryProject(TREE);
  const layout = new ProjectLayout(join(root, 'repo/api'), true);
  layout.machinePath(join(root, 'repo/lib/a.js'));
  expect(
    ['/apple', '/.outside/1/library', '/a/.outside/1/lib', '/.outside/1/lib/b'].flatMap((path) =>
      layout.candidates(path),
    ),
  ).toEqual([join(root, 'repo/lib/b')]);
  expect(['/', '/.outside', '/.outside/1', '/app'].map((path) => layout.syntheticNames(path))).toEqual([
    ['app'],
    ['1'],
    ['lib'],
    [],
  ]);
  expect(['my_node_modules/a', 'node_modules/a'].map((path) => layout.isOwn(join(root, path)))).toEqual([
    true,
    false,
  ]);
});
