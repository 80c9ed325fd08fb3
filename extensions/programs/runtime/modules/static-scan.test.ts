import { join } from 'node:path';
import { expect, it } from 'vitest';
import { temporaryProject } from '../../../../platform/testing/temporary-project.ts';
import type { ProjectTree } from '../../../../platform/testing/temporary-project.ts';
import { ProjectLayout } from './project-layout.ts';
import { ProjectModules } from './project-modules.ts';
import { scanProject } from './static-scan.ts';

/** Scans a project from its first file. The modules `provided` and `replaced` count as built in. */
function scan(tree: ProjectTree) {
  const root = temporaryProject({ 'package.json': {}, ...tree });
  const modules = new ProjectModules(
    new ProjectLayout(root, false),
    new Map([['replaced', join(root, 'mock.js')]]),
  );
  const entry = modules.add(join(root, Object.keys(tree)[0] ?? ''));
  const covered = scanProject(modules, [entry], (name) => name === 'provided' || name === 'replaced');
  return {
    compiled: [...modules.ownTexts.keys()].join(' '),
    covered: [...covered.keys()].sort().join(' '),
    format: modules.compileFile(entry).format,
  };
}

const emptyFiles = (names: string): ProjectTree =>
  Object.fromEntries(names.split(' ').map((name) => [name, '']));

it('compiles the own scripts that are reachable, hashes other files, and defers the errors of optional modules', () => {
  expect(
    scan({
      'main.other': `import 'provided'; import 'replaced'; import './bin'; import './lib/a.json'; import 'dual'; import '#fs';
      import 'data:text/javascript,'; import './none?a'; import('./lazy.js'); require('./none');`,
      'package.json': { imports: { '#fs': 'fs' } },
      'lazy.js': `import './none'; import './broken.js'; import './lazy.js';`,
      'broken.js': '(',
      'node_modules/dual/package.json': { exports: { import: './import.js', require: './require.js' } },
      ...emptyFiles(
        'mock.js bin lib/a.json unused.js node_modules/dual/import.js node_modules/dual/require.js',
      ),
    }),
  ).toMatchObject({
    compiled: '/main.other /mock.js /bin /lazy.js',
    covered: '/lib/a.json /node_modules/dual/import.js /node_modules/dual/package.json',
  });
});

it.each([
  ['require("#a")', '/r.js'],
  ['import "#a"', '/r.js'],
  ['import("#a")', '/i.js'],
])('follows %s in CommonJS to %s', (code, file) => {
  const imports = { '#a': { import: './i.js', require: './r.js' } };
  expect(scan({ 'main.cts': code, 'package.json': { imports }, ...emptyFiles('i.js r.js') }).compiled).toBe(
    `/main.cts ${file}`,
  );
});

it('hashes the sources that a computed specifier may load, unless there are more than 500 files and folders', () => {
  const tree = {
    'main.js': 'require(name)',
    'link.js': '-> main.js',
    ...emptyFiles('a.test.js a.d.ts a.json dist/a.js .git/a.js builds/a.tsx rebuild/a.mjs'),
  };
  expect(scan(tree).covered).toBe('/builds/a.tsx /main.js /rebuild/a.mjs');
  expect(
    scan({ ...tree, ...emptyFiles(Array.from({ length: 495 }, (_, at) => `${at}.js`).join(' ')) }).covered,
  ).toBe('');
});

it.each([
  ['import "./waits.mjs"; import "./plain.js"', 'module'],
  ['import "./plain.js"; import("./waits.mjs")', 'commonjs'],
  ['export const a = require("./waits.mjs")', 'commonjs'],
])('keeps TypeScript an ES module only if it must import a top-level await: %s', (code, format) => {
  expect(scan({ 'main.cts': code, 'waits.mjs': 'import "provided"; await 1', 'plain.js': '' }).format).toBe(
    format,
  );
});

it.each([
  ['type A = 1;\n\n  import "./file:none";', /^Could not resolve ".\/file:none"$/, 3, 10],
  ['import "closed/a";', /^Could not resolve "closed\/a": .*not exported.* \/node_modules\/closed/, 1, 8],
  ['\nlet a = ;', /^Unexpected/, 2, 9],
])('reports the error in %j with its position', (code, message, line, column) => {
  const position: unknown = expect.objectContaining({ line, column });
  expect(() =>
    scan({ 'main.ts': code, 'node_modules/closed/package.json': { exports: { '.': './a.js' } } }),
  ).toThrow(expect.objectContaining({ message: expect.stringMatching(message) as unknown, position }));
});
