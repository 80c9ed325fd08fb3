import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { exactNumber, expandJson, parseExactJson, parsePostgresArray } from './exact-values.ts';

it('keeps the digits that a double would lose', () => {
  expect(
    ['10.50', '100', '0.0', '9007199254740993', '0.1000000000000000000001', 'NaN'].map(exactNumber),
  ).toEqual([10.5, 100, 0, '9007199254740993', '0.1000000000000000000001', 'NaN']);
  expect(parseExactJson('{"a":9007199254740993,"b":"9007199254740993 \\" 1","c":1.5}')).toEqual({
    a: '9007199254740993',
    b: '9007199254740993 " 1',
    c: 1.5,
  });
});

it('parses what JSON.stringify writes as JSON.parse does', async () => {
  await fc.assert(
    fc.property(fc.json(), (text) => void expect(parseExactJson(text)).toEqual(JSON.parse(text))),
    { seed: 1, numRuns: 200 },
  );
});

it('looks inside JSON in strings, and leaves other strings alone', () => {
  expect(expandJson({ a: ['{"b":"[1]"}', '{oops', '7'] })).toEqual({ a: [{ b: [1] }, '{oops', '7'] });
});

it('parses the arrays that PostgreSQL writes, and never throws', async () => {
  const write = (item: string | null): string =>
    item === null ? 'NULL' : /^[a-z\d]+$/.test(item) ? item : `"${item.replace(/["\\]/g, '\\$&')}"`;
  await fc.assert(
    fc.property(fc.array(fc.option(fc.string())), fc.string(), (items, junk) => {
      expect(parsePostgresArray(`{${items.map(write).join(',')}}`)).toEqual(items);
      parsePostgresArray(junk);
    }),
    { seed: 1, numRuns: 200 },
  );
  expect(['{{1},{2}}', '[0:0]={1}'].map(parsePostgresArray)).toEqual(['{{1},{2}}', '[0:0]={1}']);
});
