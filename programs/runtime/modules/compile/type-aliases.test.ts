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
