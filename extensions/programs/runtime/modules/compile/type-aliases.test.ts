import { expect, it } from 'vitest';
import { ProjectTypes } from './declared-types.ts';
import { inlineTypeAliases } from './type-aliases.ts';

function inlined(text: string, strict = false, files: Record<string, string> = {}) {
  const types = new ProjectTypes({
    resolve: (name) => (name in files ? name : null),
    read: (name) => files[name],
  });
  return inlineTypeAliases(
    'main.ts',
    text,
    { experimentalDecorators: true, emitDecoratorMetadata: true, strict },
    types,
  );
}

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
  expect(inlined(source('Alias'), isStrict)).toBe(source(kind.padEnd(5)));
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
  expect(inlined(source)).toBe(source);
});

it('keeps the lines of nested references', () => {
  const source = (type: string) => `type List<T> = T[]; class A { @d a: ${type} }`;
  expect(inlined(source('{ a: List<1> } | List<{\nb: List<1> }>'))).toBe(
    source(`{ a: []      } | ${'\n[]'.padEnd(20)}`),
  );
});

it.each([
  ["export type Role = 'a'", 'string'],
  ['type Own = 1; export type { Own as Role }', 'number'],
  ["export { Flag as Role } from 'other'", 'boolean'],
  ["import { Flag } from 'other'; export type Role = Flag", 'boolean'],
  ["export * from 'types'; export * from 'other'", 'bigint'],
  ["import { ROLES } from 'other'; export type Role = (typeof ROLES)[number]", 'string'],
  ["export { Role } from 'types'", 'Imported'],
  ["import { Role as Same } from 'types'; export type Role = Same", 'Imported'],
  ["export { Role } from 'a-package'", 'Imported'],
  ['export class Role {}', 'Imported'],
  ['export type Role = ;', 'Imported'],
])('gives a name that is imported from %j the metadata of %s', (types, kind) => {
  const other = "export type Flag = true; export type Role = bigint; export const ROLES = ['a'] as const";
  const source = (type: string) => `import type { Role as Imported } from 'types'; class A { @d a: ${type} }`;

  expect(inlined(source('Imported'), false, { types, other })).toBe(source(kind.padEnd(8)));
});
