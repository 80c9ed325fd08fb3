import { resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { expect, it } from 'vitest';
import { pathOf } from './program-options.ts';
import { folderInStack, program } from './program.ts';

it.each([
  { addons: 're2' },
  { addons: ['re2', 1] },
  { replace: 'a' },
  { replace: ['a'] },
  { replace: { a: 'a.js', b: 1 } },
  { cwd: 1 },
  { next: 1 },
  { machine: 1 },
  { machine: '' },
])('refuses the option %j', (options) => {
  expect(() => program('app.js', options as never)).toThrow(`program: ${Object.keys(options)[0]} must`);
});

it('finds files from the folder of the caller, whether they are named by a path or by a URL', () => {
  const [folder, file] = [resolve('/a b'), resolve('/a b/c.js')];
  const folders = [`f (${file}:10:20)`, `${pathToFileURL(file).href}:1:2`, '<anonymous>'].map((frame) =>
    folderInStack({ stack: `Error\n at program\n at ${frame}` } as Error),
  );
  expect(folders).toEqual([folder, folder, undefined]);
  expect(['../a b/c.js', pathToFileURL(file).href].map((path) => pathOf(path, '/a'))).toEqual([file, file]);
});
