import { expect, it } from 'vitest';
import { positionOfPath, readPlainData } from './plain-data.ts';

it.each([
  ['{"a":1}', { value: { a: 1 } }],
  ['[&a { x: 1 }, { <<: *a }]', { value: [{ x: 1 }, { x: 1 }] }],
  ['a\n---\nb', { mistake: 'found a second document, expected one document in a file', line: 2, column: 1 }],
  [
    'a: 1\na: 2',
    { mistake: 'found invalid YAML (Map keys must be unique), expected valid YAML 1.2', line: 2, column: 1 },
  ],
  [
    'a: *b',
    {
      mistake: '*b has no anchor before it; a text that begins with * needs quotation marks',
      line: 1,
      column: 4,
    },
  ],
  ['&b [*b]', { mistake: '*b is a part of its own value', line: 1, column: 5 }],
])('reads %j', (text, result) => {
  expect(readPlainData(text)).toEqual(result);
});

it.each([
  ['b', 2, 1],
  ['b.1', 2, 8],
  ['b.1.200', 1, 9],
  ['b.7.c', 2, 1],
  ['z', 1, 1],
])('finds the longest existing prefix of the path %s', (path, line, column) => {
  expect(positionOfPath('a: &x { 200: 1 }\nb: [0, *x]', path.split('.'))).toEqual({ line, column });
});
