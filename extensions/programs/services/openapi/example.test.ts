import { expect, it } from 'vitest';
import { DescriptionNode, OpenApiDescription } from './description.ts';
import { exampleOf } from './example.ts';

function exampleFor(value: object): unknown {
  return exampleOf(
    new DescriptionNode(
      new OpenApiDescription(),
      { file: 'api.json', text: JSON.stringify(value), value },
      [],
      value,
    ),
  );
}

const TEXT = { type: 'string' };
const nested = (depth: number, inner: object): object =>
  depth === 0 ? inner : { items: nested(depth - 1, inner) };

it.each<[object, unknown]>([
  [{ type: ['null', 'boolean'] }, true],
  [{ enum: ['a'], default: 'b' }, 'b'],
  [{ ...TEXT, minLength: '6' }, 'texttt'],
  [{ ...TEXT, maxLength: 2 }, 'te'],
  [{ ...TEXT, format: 'date' }, '2026-01-01'],
  [{ type: 'integer', minimum: 7, multipleOf: 5 }, 10],
  [{ type: 'integer', exclusiveMinimum: 10, multipleOf: 5 }, 15],
  [{ type: 'integer', minimum: 7, exclusiveMinimum: true }, 8],
  [{ type: 'integer', maximum: -3, exclusiveMaximum: false, multipleOf: 2 }, -4],
  [{ type: 'number', exclusiveMaximum: 1 }, 63 / 64],
  [{ type: 'array' }, []],
  [{ type: 'integer', minimum: -5 }, 1],
  [{ examples: [2, 3], const: 4 }, 2],
  [{ allOf: [{ const: 1 }, { const: 2 }, { const: 3 }] }, 3],
  [{ ...TEXT, minLength: 1001 }, 'text'.padEnd(1000, 't')],
  [nested(3, { prefixItems: [{ items: TEXT }] }), [[[[[]]]]]],
  [{ items: TEXT, maxItems: 0 }, []],
  [{ prefixItems: [{ const: 1 }, true] }, [1, null]],
  [{ prefixItems: [{ const: 1 }], items: TEXT, minItems: 3 }, [1, 'text', 'text']],
  [{ oneOf: [{ type: 'null' }, TEXT, { const: 1 }] }, 'text'],
  [{ anyOf: [{ type: 'null' }] }, null],
  [{ type: 'object', allOf: [{ const: 1 }, { const: 2 }] }, 2],
  [{ allOf: [{ properties: { a: TEXT } }, { properties: { b: TEXT } }] }, { a: 'text', b: 'text' }],
  [{ properties: { a: {}, b: {}, c: { ...TEXT, writeOnly: true } }, required: ['a'] }, { a: null }],
  [nested(4, { properties: { a: TEXT, b: { items: TEXT } }, required: ['b'] }), [[[[{ b: [] }]]]]],
  [nested(3, { properties: { a: { items: TEXT } } }), [[[{ a: [] }]]]],
])('makes a valid example for the schema %j', (schema, example) => {
  expect(exampleFor({ schema })).toStrictEqual(example);
});

it('prefers the first stated example that has a value', () => {
  expect(
    exampleFor({ examples: { a: { externalValue: 'a.json' }, b: { dataValue: 5 } }, schema: TEXT }),
  ).toBe(5);
});

it.each([
  [{ ...TEXT, minLength: ' ' }, 'minLength must be a number'],
  [{ type: ['string', 'text'] }, 'type must be one of'],
  [{ properties: [] }, 'properties must be an object'],
  [{ ...TEXT, maxLength: [1] }, 'maxLength must be a number'],
  [{ allOf: {} }, 'allOf must be a list'],
  [{ $ref: 1 }, '$ref must be a string'],
])('refuses the schema %j', (schema, message) => {
  expect(() => exampleFor({ schema })).toThrow(message);
});
