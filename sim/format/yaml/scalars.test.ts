import { expect, it } from 'vitest';
import { readWith } from '../testing/read-with.ts';
import { booleanSchema, count, countRange, oneOf, text } from './scalars.ts';
import type { Schema } from './schema.ts';

const SCHEMAS = {
  text: text('a word', 'a+|\\d+', 3),
  flag: booleanSchema,
  choice: oneOf(['any', 'fifo']),
  count: count(-1, 10),
  range: countRange(0, 10),
};

it.each([
  ['text', 'aaa', 'aaa'],
  ['text', '007', '007'],
  ['flag', 'false', false],
  ['choice', 'fifo', 'fifo'],
  ['count', '-1', -1],
  ['count', '-0', 0],
  ['count', '10', 10],
  ['range', '0..10', [0, 10]],
  ['range', '10', [10, 10]],
] as const)('reads the %s %s, and prints it again', (name, written, value) => {
  const schema: Schema<unknown> = SCHEMAS[name];
  expect(readWith(schema, written)).toEqual(value);
  expect(readWith(schema, JSON.stringify(schema.print(value)))).toEqual(value);
});

it.each([
  ['text', 'aaaa a1 []', null],
  ['flag', 'yes on ture', 'true'],
  ['flag', 'no off', 'false'],
  ['flag', '1 []', null],
  ['choice', 'fofo', 'fifo'],
  ['choice', '[]', null],
  ['count', '-2 11 1e1 0x1 1.0 []', null],
  ['range', '-1..3 3..11 ..3 3.. x..-1 x []', null],
  ['range', '5..4', '4..5'],
] as const)('rejects the %s values %s, and suggests %s', (name, all, nearest) => {
  for (const written of all.split(' '))
    expect(readWith<unknown>(SCHEMAS[name], written), written).toMatchObject([{ nearest }]);
});

it('uses the short form for a single choice or number', () => {
  expect(oneOf(['a']).expected).toBe('a');
  expect(SCHEMAS.choice.expected).toBe('one of any, fifo');
  expect(SCHEMAS.range.print([3, 3])).toBe(3);
});
