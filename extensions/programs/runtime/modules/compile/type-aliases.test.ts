import { expect, it } from 'vitest';
import { inlineTypeAliases } from './type-aliases.ts';

const DECLARATIONS =
  "let none; const LIST = [-1, 2] as const, MAP = { a: 'x' } satisfies object, SPREAD = { ...MAP }; type Text = string;";

it.each([
  ["'a' | `b` | Text", 'string'],
  ['-1 | 2', 'number'],
  ["'a' | 1", 'Alias'],
  ['true | null | undefined', 'boolean'],
  ['true | null', 'Alias', true],
  ['{ brand: 1 } & bigint', 'bigint'],
  ['Array<1> | ReadonlyArray<1> | readonly 1[]', '[]'],
  ['keyof 1[]', 'Alias'],
  ['Date', 'Alias'],
  ['Alias', 'Alias'],
  ['(typeof LIST)[number]', 'number'],
  ['(typeof MAP)[keyof typeof MAP]', 'string'],
  ["(typeof SPREAD)['a']", 'Alias'],
  ['(typeof none)[0]', 'Alias'],
  ['Text[0]', 'Alias'],
])('gives the metadata of a decorator an alias of %s as %s', (type, kind, isStrict = false) => {
  const source = (name: string) =>
    `${DECLARATIONS} export type Alias = ${type}; class A { @field a: ${name} | null; b: Array<1>; c: ${name}; }`;
  expect(inlineTypeAliases(source('Alias'), 'ts', isStrict)).toBe(source(kind.padEnd(5)));
});

it.each([
  'type T = string; class A { a: T }',
  'type T = string; class A { @d a: T } const missingValue;',
  'type T = a.Array; class A { @d a: T; b: a.T }',
  ...['[!1]', '[null]', '[f()]', 'f()'].map(
    (value) => `const L = ${value}, [b] = L; type T = (typeof L)[0]; class A { @d a: T }`,
  ),
  'const L = [1]; type T = (typeof a.L)[0]; class A { @d a: T }',
])('leaves a file alone if it has no decorator, an error, or no alias of a known kind: %s', (source) => {
  expect(inlineTypeAliases(source, 'ts', false)).toBe(source);
});

it('keeps the lines of nested references', () => {
  const source = (type: string) => `type List<T> = T[]; class A { @d a: ${type} }`;
  expect(inlineTypeAliases(source('{ a: List<1> } | List<{\nb: List<1> }>'), 'ts', false)).toBe(
    source(`{ a: []      } | ${'\n[]'.padEnd(20)}`),
  );
});
