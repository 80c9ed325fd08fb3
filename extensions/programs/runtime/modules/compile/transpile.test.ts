import { expect, it } from 'vitest';
import { lower, stripTypes } from './transpile.ts';
import type { CompilerOptions, Language } from './transpile.ts';

it.each<[Language, CompilerOptions, boolean]>([
  ['ts', {}, false],
  ['ts', { target: 'ES2022', emitDecoratorMetadata: true }, false],
  ['tsx', { target: 'ES2021' }, true],
  ['ts', { target: 'es2017' }, true],
  ['ts', { target: 'es5' }, true],
  ['ts', { emitDecoratorMetadata: true }, true],
  ['ts', { target: 'es5', useDefineForClassFields: true }, false],
  ['ts', { useDefineForClassFields: false }, true],
  ['jsx', { target: 'es5' }, false],
])(
  'like tsc, removes a field without a value only if fields are assigned: %s with %j',
  (language, options, isRemoved) => {
    expect(stripTypes('class A { field; }', language, options)?.code.includes('field')).toBe(!isRemoved);
  },
);

const METADATA = { experimentalDecorators: true, emitDecoratorMetadata: true };
const DECORATED = 'class A { @d a: string | null }';

it.each<[string, CompilerOptions, RegExp]>([
  ['<></>', {}, /React\.createElement\(React\.Fragment/],
  ['<></>', { jsx: 'react', jsxFactory: 'h', jsxFragmentFactory: 'F' }, /h\(F,/],
  ['<a />', { jsx: 'react-jsx' }, /"react\/jsx-runtime"/],
  ['<a />', { jsx: 'react-jsx', jsxImportSource: 'preact' }, /"preact\/jsx-runtime"/],
  ['import { a } from "b"', {}, /^export \{\}/],
  ['import { a } from "b"', { verbatimModuleSyntax: true }, /^import \{ a \}/],
  [DECORATED, { emitDecoratorMetadata: true }, /^(?![^]*decorate)/],
  [DECORATED, { experimentalDecorators: true }, /decorate\(\[d\]/],
  [DECORATED, METADATA, /"design:type", String/],
  [DECORATED, { ...METADATA, strict: true }, /"design:type", (?!String)/],
  [DECORATED, { ...METADATA, strict: true, strictNullChecks: false }, /"design:type", String/],
])('compiles %s with %j', (source, options, expected) => {
  expect(stripTypes(source, 'tsx', options)?.code).toMatch(expected);
});

it('leaves a syntax error to the slower compiler, which reports its position', () => {
  const code = '\nlet a = ;';
  expect(stripTypes(code, 'ts', {})).toBeNull();
  expect(() => lower(code, 'ts', {})).toThrow(expect.objectContaining({ line: 2, column: 9 }));
});
