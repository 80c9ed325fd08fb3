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
  const folders = ['f (/a b/c.js:10:20)', 'file:///a%20b/c.js:1:2', '<anonymous>'].map((frame) =>
    folderInStack({ stack: `Error\n at program\n at ${frame}` } as Error),
  );
  expect(folders).toEqual(['/a b', '/a b', undefined]);
  expect(['../c', 'file:///c'].map((path) => pathOf(path, '/a'))).toEqual(['/c', '/c']);
});
