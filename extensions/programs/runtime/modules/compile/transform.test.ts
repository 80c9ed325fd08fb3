import { Script } from 'node:vm';
import { expect, it } from 'vitest';
import { transform, transformGenerated, withoutHashbang } from './transform.ts';
import type { TransformSettings } from './transform.ts';

const PACKAGE_FILE: TransformSettings = {
  language: 'js',
  type: 'detect',
  emitsCommonJs: false,
  isOwn: false,
  compilerOptions: {},
};

const isSloppy = (code: string): boolean | undefined => transform(code, PACKAGE_FILE, 'quick')?.isSloppy;

it.each([
  ['at the start', `'use strict';`, false],
  ['after comments', `#!/usr/bin/env node\n/* a */ // b\n"use strict"\nrun();`, false],
  ['after a long licence', `${'// A line of the licence.\n'.repeat(500)}'use strict';`, false],
  ['in a line comment', `// 'use strict';\nrun();`, true],
  ['after a statement between two comments', `/* a */ run(); /* b */ 'use strict';`, true],
  ['in an expression', `'use strict'.length;`, true],
])('detects whether a file is in strict mode, with "use strict" %s', (_where, code, expected) => {
  expect(isSloppy(code)).toBe(expected);
});

it('the check for "use strict" does not take exponential time on a file that starts with many comments', () => {
  const banner = `${'/'.repeat(80)}\n//   indented   \n`.repeat(20);
  expect(isSloppy(`${banner}run();`)).toBe(true);
});

it.each<[string, Partial<TransformSettings>, object]>([
  ['require(a)', {}, { hasComputedDependencies: false, mayChangeBuiltins: true, code: null }],
  ['"use strict"; require(this)', {}, { hasComputedDependencies: false }],
  [
    'require(this)',
    {},
    { hasComputedDependencies: true, mayChangeBuiltins: true, code: null, isSloppy: true },
  ],
  ['import ("a")', {}, { dependencies: [], shifts: [expect.anything()] }],
  ['eval(a)', {}, { globals: null }],
  ['Date', { type: 'module' }, { format: 'module', isSloppy: false, globals: ['Date'] }],
  [
    '"use strict";\nrequire("a")',
    { isOwn: true },
    { mayChangeBuiltins: false, isSloppy: false, dependencies: [{ line: 2, column: 9 }] },
  ],
  ['a.b = 1', { isOwn: true }, { mayChangeBuiltins: true }],
  ['patch(a.prototype)', { isOwn: true }, { mayChangeBuiltins: true }],
  ['export {}', { isOwn: true }, { format: 'module' }],
  ['import type A from "a"', { language: 'ts' }, { format: 'commonjs' }],
  ['import type A from "a"', { language: 'ts', type: 'module' }, { format: 'module' }],
  ['export { a } from "a"', { language: 'ts' }, { format: 'module' }],
  ['export let a', { language: 'ts', emitsCommonJs: true }, { format: 'commonjs' }],
  ['export let a = await 1', { language: 'ts', emitsCommonJs: true }, { format: 'module' }],
  ['import.meta', { language: 'ts', emitsCommonJs: true }, { format: 'module' }],
  [
    'import a, * as b from "a"; import * as c from "c"; import "d"',
    { type: 'module' },
    {
      interface: {
        imports: [
          { kind: 'namespace' },
          { names: ['default'] },
          { kind: 'namespace' },
          { kind: 'names', names: [] },
        ],
      },
    },
  ],
])('describes the module %j with the settings %j', (code, settings, expected) => {
  expect(transform(code, { ...PACKAGE_FILE, ...settings }, 'quick')).toMatchObject(expected);
});

it('lowers standard decorators at the last level, and keeps the names and the map to the source', () => {
  const settings = { ...PACKAGE_FILE, language: 'ts' } as const;
  const source = 'class A { @d a: string }';
  expect(() => new Script(transform(source, settings, 'quick')?.code ?? '')).toThrow(SyntaxError);
  expect(transform('1', settings, 'parse')).toBeNull();
  const { code, sourceMap } = transform(source, settings, 'lower') ?? {};
  expect(code).toContain('__name(');
  expect(sourceMap).toContain('mappings');
  expect(sourceMap).not.toContain('sourcesContent');
});

it.each([
  'import defer * as a from "a"',
  'import a from "a" assert { type: "json" }',
  'export * from "a" assert {}',
  'export { undeclared }',
  'import a from "a"; let a',
])('does not hide an error by removing the statement that has it: %s', (code) => {
  expect(transform(code, PACKAGE_FILE, 'parse')).toBeNull();
});

it('rewrites generated code that is valid only inside a method, and leaves invalid code alone', () => {
  expect(transformGenerated('return import(super.a.#b)')).toBe('return lockstep_module.import(super.a.#b)');
  expect(transformGenerated('import(')).toBe('import(');
});

it('recognizes a byte order mark and a hashbang only at the start', () => {
  expect(['\uFEFF#!a', '"\uFEFF#!"'].map(withoutHashbang)).toEqual(['//a', '"\uFEFF#!"']);
});
