import { join } from 'node:path';
import { expect, it } from 'vitest';
import { temporaryProject } from '../../../../platform/testing/temporary-project.ts';
import type { ProjectTree } from '../../../../platform/testing/temporary-project.ts';
import { ProjectLayout } from './project-layout.ts';
import { ProjectModules } from './project-modules.ts';
import type { Condition } from './resolver.ts';

function project(tree: ProjectTree) {
  const root = temporaryProject({ 'package.json': {}, ...tree });
  const modules = new ProjectModules(new ProjectLayout(root, false), new Map());
  for (const name of Object.keys(tree)) modules.add(join(root, name));
  return { root, modules };
}

it("resolves as Node does, and in the project's own files as tsx does", () => {
  const empty = 'a.js a.ts a/index.js view.tsx only.mts node_modules/p/a.js node_modules/p/a.ts'.split(' ');
  const { root, modules } = project({
    ...Object.fromEntries(empty.map((name) => [name, ''])),
    'package.json': { imports: { '#view': './view.js' } },
    'tsconfig.json': { compilerOptions: { allowJs: true, paths: { '~/*': ['./*'] } } },
    'node_modules/p/package.json': {
      exports: { './esm': { import: './a.js' }, './cjs': { require: './a.js' }, './out': '../a.js' },
    },
  });
  const inPackage = '/node_modules/p/a.ts';
  const cases: [specifier: string, importer: string, condition: Condition, expected: string | undefined][] = [
    ['./a', '/a.js', 'require', '/a.js'],
    ['./a', '/a.ts', 'import', '/a.ts'],
    ['./a', inPackage, 'import', '/node_modules/p/a.js'],
    ['/a/', '/a.js', 'require', '/a/index.js'],
    ['../../a', '/tmp/new/b.js', 'require', '/a.js'],
    ['./a', '/tmp/b.js', 'require', undefined],
    ['a', '/a.js', 'require', undefined],
    ['./view.js', '/a.js', 'import', '/view.tsx'],
    ['./only.mjs', '/a.js', 'import', '/only.mts'],
    ['#view', '/a.js', 'import', '/view.tsx'],
    ['~/view', '/a.js', 'import', '/view.tsx'],
    ['~/view', inPackage, 'import', undefined],
    [join(root, 'a.js'), '/tmp/b.js', 'import', '/a.js'],
    [join(root, 'a.js'), '/node_modules/new.js', 'import', undefined],
    [join(root, 'package.json'), '/a.js', 'import', undefined],
    ['p/esm', '/a.ts', 'require', '/node_modules/p/a.js'],
    ['p/esm', '/a.js', 'require', 'ERR_PACKAGE_PATH_NOT_EXPORTED'],
    ['p/cjs', '/a.js', 'import', 'ERR_PACKAGE_PATH_NOT_EXPORTED'],
    ['p/out', '/a.js', 'import', 'ERR_INVALID_PACKAGE_TARGET'],
    ['#none', '/a.js', 'import', 'ERR_PACKAGE_IMPORT_NOT_DEFINED'],
    ['./JSON', '/a.js', 'import', undefined],
  ];
  expect(
    cases.map(([specifier, importer, condition]) => {
      const found = modules.resolve(specifier, importer, condition);
      return [specifier, importer, condition, typeof found === 'string' ? found : found?.code];
    }),
  ).toEqual(cases);
});

it.each([
  ['a.ts', '', {}, 'detect module'],
  ['a.ts', '', { module: 'NodeNext' }, 'detect commonjs'],
  ['a.tsx', '', { emitDecoratorMetadata: true }, 'detect commonjs'],
  ['a.ts', '', { module: 'esnext', emitDecoratorMetadata: true }, 'detect module'],
  ['a.jsx', '', { module: 'commonjs', allowJs: true }, 'detect module'],
  ['a.mts', '', { module: 'commonjs' }, 'module module'],
  ['a.cts', 'module', {}, 'detect commonjs'],
  ['bin/a', 'module', {}, 'module module'],
  ['node_modules/p/a.ts', 'module', { module: 'commonjs' }, 'detect module'],
])('compiles %s in a package of the type %j with %j', (name, type, compilerOptions, expected) => {
  const text = `export const a = ${name.endsWith('x') ? '<a />' : '1'}`;
  const { modules } = project({
    [name]: text,
    'package.json': { type },
    'tsconfig.json': { compilerOptions },
  });
  const module = modules.compileFile(`/${name}`);
  expect(`${module.type} ${module.format}`).toBe(expected);
});

it('compiles each text once, and notices assertions', () => {
  const { modules } = project({ 'a.js': '', 'node_modules/b.js': "require('lockstep/assert')" });
  const [file, generated] = [modules.compileFile('/a.js'), modules.compileText('/a.js', '1')];
  expect(modules.compileText('/a.js', modules.text('/a.js'))).toBe(file);
  expect(modules.compileText('/a.js', '2')).not.toBe(file);
  expect(modules.compileText('/a.js', '1')).toBe(generated);
  expect(modules.hasAssertions).toBe(false);
  modules.compileFile('/node_modules/b.js');
  expect(modules.hasAssertions).toBe(true);
  expect([...modules.ownTexts.keys()]).toEqual(['/a.js']);
});
