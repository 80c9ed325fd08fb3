import { join } from 'node:path';
import { expect, it } from 'vitest';
import { temporaryProject } from '../../../../platform/testing/temporary-project.ts';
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
    to: { type: ['string', 'integer'], minLength: 2 },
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
  ['query', 'tags[]', undefined],
  ['query', 'page', 'it lacks the parameter page'],
])('looks for the required %s %s', (place, name, expected) => {
  const parameter = { in: place, name, required: true, schema: { type: 'string' } };
  expect(mismatchOf({ to: 7 }, [parameter])).toBe(expected);
});

const REMOTE = { $ref: 'https://example.com/schemas.json#/Id' };

it.each([{ type: 'array' }, { allOf: [{ type: 'object' }] }, REMOTE])(
  'does not look for a parameter with the schema %j',
  (schema) => {
    expect(mismatchOf({ to: 7 }, [{ in: 'query', name: 'filter', required: true, schema }])).toBeUndefined();
  },
);

const KINDS = ['Cat', 'Dog', 'Fox', 'Owl'];
const ref = (name: string) => ({ $ref: `#/${name}` });
const SCHEMAS = {
  Pet: { required: ['name'], oneOf: KINDS.map(ref) },
  ...Object.fromEntries(KINDS.map((kind) => [kind, { allOf: [ref('Pet'), ref('Cat')] }])),
  Stored: { properties: { id: { allOf: [{ readOnly: true }] } } },
};
const TUPLE = { prefixItems: [{ type: 'string' }], items: { type: 'integer' } };

it.each<[string, object, unknown, string?, string?]>([
  ['inherits in a cycle', ref('Dog'), { name: 'rex' }],
  ['inherits a required field', ref('Dog'), {}, 'it lacks body.name'],
  ['inherits a read-only field', { allOf: [ref('Stored'), { required: ['id'] }] }, {}],
  ['has remote parts', { required: ['id'], properties: { id: REMOTE, to: REMOTE } }, { to: 1 }],
  ['begins with other items', TUPLE, ['a', 1]],
  ['has later items of one type', TUPLE, ['a', 'b'], 'body[1] is no integer'],
  ['describes each line', { type: 'object' }, '{}\n{}', undefined, 'application/x-ndjson'],
])('reads a schema that %s', (_name, schema, body, expected, type = 'application/json') => {
  const folder = temporaryProject({ 'api.json': { ...SCHEMAS, content: { [type]: { schema } } } });
  const request = { query: {}, headers: { 'content-type': type }, body, bytes: Buffer.from('x') };
  expect(requestMismatch(request, [], new OpenApiDescription().open(join(folder, 'api.json')))).toBe(
    expected,
  );
});
