import { expect, it } from 'vitest';
import { parseBody, parseForm, serializeResponse } from './content.ts';

it.each([
  [undefined, undefined, ''],
  [Uint8Array.of(97), 'application/octet-stream', 'a'],
  ['a', 'text/plain; charset=utf-8', 'a'],
  [null, 'application/json', 'null'],
])('sends the body %j as %s', (body, type, text) => {
  expect(serializeResponse({ body, headers: { 'X-A': '1' } })).toEqual({
    status: 200,
    headers: { 'content-type': type, 'x-a': '1' },
    bytes: Buffer.from(text),
  });
});

it.each([
  ['application/problem+json; charset=utf-8', '[1]', [1]],
  ['application/json', '[1', '[1'],
  ['application/jsonl', '[1]', '[1]'],
  [undefined, '[1]', '[1]'],
  ['application/x-www-form-urlencoded; charset=utf-8', 'a=1', { a: '1' }],
])('parses a body of the type %s: %s', (type, text, expected) => {
  expect(parseBody(Buffer.from(text), type)).toEqual(expected);
});

it.each([
  ['a[]=1&a[]=2', { a: ['1', '2'] }],
  ['a[0][b]=1&a[0][c]=2&a[1][b]=3', { a: [{ b: '1', c: '2' }, { b: '3' }] }],
  ['a=1&a[b]=2&a[]=3', { a: { b: '2', '': '3' } }],
  ['a[__proto__][b]=1&toString[c]=2', { toString: { c: '2' } }],
])('parses the form %s', (text, expected) => {
  expect(parseForm(text)).toStrictEqual(expected);
});
