import { expect, it } from 'vitest';
import { DescriptionNode, OpenApiDescription } from './description.ts';
import { requestMismatch } from './request-mismatch.ts';

const nodeOf = (value: object): DescriptionNode =>
  new DescriptionNode(
    new OpenApiDescription(),
    { file: 'api.json', text: JSON.stringify(value), value },
    [],
    value,
  );

const PARCEL = {
  type: 'object',
  required: ['id', 'to'],
  properties: {
    id: { type: 'string', readOnly: true },
    to: { oneOf: [{ type: 'string', minLength: 2 }, { type: 'integer' }] },
    sizes: { type: 'array', items: { allOf: [{ enum: ['S', 'L'] }] } },
    kilos: { type: 'number', maximum: 30, required: true },
  },
};
const BODY = nodeOf({ required: true, content: { 'application/json': { schema: PARCEL } } });

function mismatchOf(body: unknown, parameters: readonly object[] = []): string | undefined {
  const bytes = Buffer.from(JSON.stringify(body) ?? '');
  const headers = { 'content-type': 'application/json; charset=utf-8', 'x-shop': '1' };
  return requestMismatch({ query: { 'tags[]': 'a' }, headers, body, bytes }, parameters.map(nodeOf), BODY);
}

it.each([
  [{ to: 'ann', sizes: ['S'], kilos: 30, other: 1 }, undefined],
  [{ to: 7, kilos: null }, undefined],
  [undefined, 'it lacks a body'],
  [[], 'body is no object'],
  [{}, 'it lacks body.to'],
  [{ to: 'a' }, 'body.to is below its minLength'],
  [{ to: 7, sizes: ['S', 'M'] }, 'body.sizes[1] is none of "S", "L"'],
  [{ to: 7, kilos: 30.5 }, 'body.kilos is above its maximum'],
])('compares the body %j with its schema', (body, expected) => {
  expect(mismatchOf(body)).toBe(expected);
});

it.each([
  ['header', 'X-Shop', undefined],
  ['header', 'Authorization', undefined],
  ['header', 'X-Key', 'it lacks the header X-Key'],
  ['query', 'tags', undefined],
  ['query', 'page', 'it lacks the parameter page'],
])('looks for the required %s %s', (place, name, expected) => {
  expect(mismatchOf({ to: 7 }, [{ in: place, name, required: true }])).toBe(expected);
});
