import { expect, it } from 'vitest';
import { program } from './program.ts';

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
