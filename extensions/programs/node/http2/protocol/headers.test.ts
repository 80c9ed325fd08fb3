import { expect, it } from 'vitest';
import { fieldsOf, headersFromList, headersOf, rawHeadersOf } from './headers.ts';

it('sends pseudo-headers first, and each value of a repeated header', () => {
  const headers = headersFromList(['a', 1, ':status', 200, 'a', 2, 'a', 3]);
  expect(headers).toStrictEqual({ a: [1, 2, 3], ':status': 200 });
  expect(rawHeadersOf(fieldsOf(headers, [':status'])).join(' ')).toBe(':status 200 a 1 a 2 a 3');
});

it.each([
  ['age', '1'],
  ['cookie', '1; 2'],
  ['set-cookie', ['1', '2']],
  ['other', '1, 2'],
])('receives a repeated %s header as %j', (name, value) => {
  expect(headersOf(['1', '2'].map((each) => ({ name, value: each, isSensitive: false })))[name]).toEqual(
    value,
  );
});
