import { expect, it } from 'vitest';
import { resolveAliases } from './resolve-aliases.ts';

import { parse, parseDocument } from 'yaml';

function resolved(text: string) {
  const { contents } = parseDocument(text);
  const problems: string[] = [];
  if (contents !== null) resolveAliases(contents, (_node, _found, expected) => problems.push(expected));
  return { contents, problems };
}

it.each([
  '[&a 1, *a, &a 2, *a, { *a : 3, b }]',
  '[&a { x: 1, y: 1 }, &b { y: 2, z: 2 }, { x: 0, <<: [*a, *b] }, { <<: *b }]',
  '{ "<<": { a: 1 } }',
])('expands %s as the yaml package does', (text) => {
  const { contents, problems } = resolved(text);
  expect(contents?.toJSON()).toEqual(parse(text, { merge: true }));
  expect(problems).toEqual([]);
});

it.each([
  ['[*a, &a 1]', 'an anchor &a before it'],
  ['&a [*a]', 'it outside of its own value'],
  ['<<: 1', 'a mapping after <<, or a list of mappings'],
])('rejects %s', (text, problem) => {
  expect(resolved(text).problems).toEqual([problem]);
});

it('allows 100,000 values after expansion', () => {
  // The list b has 1 + 90 × 3 = 271 values, and 1 + 369 × 271 = 100,000.
  const items = `&b [&a { k: v }${', *a'.repeat(89)}]${', *b'.repeat(368)}`;
  expect(resolved(`[${items}]`).problems).toEqual([]);
  expect(resolved(`[[${items}, 1]]`).problems).toEqual(['at most 100000 values']);
});
