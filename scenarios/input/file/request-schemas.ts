import { keyedUnion } from '../../../sim/format/yaml/keyed-union.ts';
import { after, anyNode } from './node-schemas.ts';
import { optional, record, required } from '../../../sim/format/yaml/record.ts';
import { count } from '../../../sim/format/yaml/scalars.ts';
import type { ScenarioRequest } from './scenario.ts';
import { mapSchema } from '../../../sim/format/yaml/schema.ts';
import type { Schema } from '../../../sim/format/yaml/schema.ts';
import type { Variant } from '../../../sim/format/yaml/keyed-union.ts';
import { at } from '../../../sim/format/faults/time-fields.ts';
import { ifDefined } from '../../../sim/format/yaml/if-defined.ts';

const client = required('client', anyNode, 'The client that sends it, such as `client1`.');
const key = required('key', count(0, 1000), 'The key, a small number.');
const value = required('value', count(0, 1_000_000_000), 'The value to write.');

const put = record('put', [
  at,
  after,
  client,
  required('put', record('put: { key: COUNT, value: COUNT }', [key, value]), 'Writes a value.'),
]);

const cas = record('cas', [
  at,
  after,
  client,
  required(
    'cas',
    record('cas: { key: COUNT, value: COUNT }', [
      key,
      optional(
        'expected',
        count(0, 1_000_000_000),
        'The expected current value. If omitted, the key must have no value.',
      ),
      value,
    ]),
    'Writes a value if the key has the expected value (compare-and-set).',
  ),
]);

const get = record('get', [
  at,
  after,
  client,
  required('get', record('get: { key: COUNT }', [key]), 'Reads a value.'),
]);

/** The schema of one client operation: `{ at: 3s, client: client1, put: { key: 1, value: 5 } }`. */
export const requestSchema: Schema<ScenarioRequest> = keyedUnion<ScenarioRequest>({
  noun: 'operation',
  common: ['at', 'after', 'client'],
  keyOf: (request) => request.operation.op,
  variants: [
    variant(
      'put',
      put,
      (r) => ({ kind: 'operation', op: 'put', ...r.put }),
      ({ key, value }) => ({ put: { key, value } }),
    ),
    variant(
      'cas',
      cas,
      ({ cas: { key, expected = null, value } }) => ({ kind: 'operation', op: 'cas', key, expected, value }),
      ({ key, expected, value }) => ({
        cas: { key, ...ifDefined('expected', expected ?? undefined), value },
      }),
    ),
    variant(
      'get',
      get,
      (r) => ({ kind: 'operation', op: 'get', ...r.get }),
      ({ key }) => ({ get: { key } }),
    ),
  ],
});

type Operation = ScenarioRequest['operation'];

/** Returns the schema of one kind of client operation, with its conversions from and to the file's syntax. */
function variant<K extends Operation['op'], R extends Omit<ScenarioRequest, 'operation'>>(
  op: K,
  schema: Schema<R>,
  to: (record: R) => Operation,
  from: (operation: Operation & { readonly op: K }) => Omit<R, 'at' | 'after' | 'client'>,
): Variant<ScenarioRequest> {
  return {
    key: op,
    schema: mapSchema(
      schema,
      (r): ScenarioRequest => ({
        at: r.at,
        ...ifDefined('after', r.after),
        client: r.client,
        operation: to(r),
      }),
      ({ operation, ...common }) => {
        if (operation.op !== op) throw new Error(`this is not a ${op}`);
        return { ...common, ...from(operation as Operation & { readonly op: K }) } as R;
      },
    ),
  };
}
