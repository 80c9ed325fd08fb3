import type { DescriptionNode } from './description.ts';
import { isRecord } from '../../../../sim/primitives/values/is-record.ts';

/** The keywords of a schema, which may come from several layers of references. */
interface Schema extends Pick<DescriptionNode, 'at'> {
  /** The values of `required` in the other layers. */
  readonly required?: readonly unknown[];
}

/** The keywords by which a schema states a value. */
const STATED = ['example', 'examples', 'const', 'default', 'enum'];

const TYPES = ['object', 'array', 'string', 'integer', 'number', 'boolean', 'null'];

const FORMATS: Readonly<Record<string, string>> = {
  'date-time': '2026-01-01T12:00:00Z',
  date: '2026-01-01',
  time: '12:00:00Z',
  duration: 'PT1S',
  email: 'user@example.com',
  hostname: 'example.com',
  uri: 'https://example.com/',
  url: 'https://example.com/',
  uuid: '00000000-0000-4000-8000-000000000000',
  ipv4: '192.0.2.1',
  ipv6: '2001:db8::1',
  byte: 'dGV4dA==',
};

/**
 * The nesting depth from which generated objects have only their required fields, and arrays only their
 * minimum number of items.
 */
const FULL_DEPTH = 4;
/** The maximum length of a generated array or string. */
const MAX_LENGTH = 1000;

/**
 * Returns the example of a media type or header, or else a value generated from its schema. Returns undefined
 * if it has neither.
 */
export function exampleOf(reference: DescriptionNode): unknown {
  const content = reference.dereference();
  content.fields();
  if (!content.at('example').isAbsent) return content.at('example').value;
  for (const [, example] of content.at('examples').fields()) {
    const values = ['value', 'dataValue', 'serializedValue'].map((name) => example.dereference().at(name));
    const value = values.find(({ isAbsent }) => !isAbsent);
    if (value !== undefined) return value.value;
  }
  return content.at('schema').isAbsent ? undefined : valueOf(content.at('schema'), [], 0);
}

/**
 * Generates a value for a schema. `within` lists the enclosing schemas; if the schema is one of them, the
 * result is undefined, which ends the recursion.
 */
function valueOf(given: DescriptionNode, within: readonly unknown[], depth: number): unknown {
  if (!given.at('example').isAbsent) return given.at('example').value;
  const layers = given.schemaLayers().filter(({ value }) => typeof value !== 'boolean');
  if (layers.length === 0) return null;
  for (const layer of layers) layer.fields();
  if (layers.some(({ value }) => within.includes(value))) return undefined;
  const inner = [...within, ...layers.map(({ value }) => value)];
  const whole = combined(layers);
  // An object has the fields of all layers. Any other value is generated once, within the bounds of all.
  if (layers.length === 1 || typeOf(whole) !== 'object') return valueOfLayer(whole, inner, depth);
  const values = layers.toReversed().map((layer) => valueOfLayer(withRequired(layer, layers), inner, depth));
  const fields = new Map<string, unknown>();
  // A nearer layer overrides a field, unless it has no value for it.
  for (const [name, value] of values.filter(isRecord).flatMap((each) => Object.entries(each)))
    fields.set(name, value ?? fields.get(name) ?? null);
  return Object.fromEntries(fields);
}

/** Combines the layers of a schema. Of numeric bounds, the tightest applies; of other keywords, the nearest. */
function combined(layers: readonly DescriptionNode[]): Schema {
  const stating = layers.findIndex((layer) => statedIn(layer) !== undefined);
  return {
    at(keyword) {
      // A value that a nearer layer states, such as its `const`, overrides the examples of the others.
      const relevant = STATED.includes(keyword) && stating >= 0 ? layers.slice(stating, stating + 1) : layers;
      const all = relevant.map((layer) => layer.at(keyword));
      const present = all.filter(({ isAbsent }) => !isAbsent);
      const sign = /^(?:min|exclusiveMin)/.test(keyword) ? -1 : /^(?:max|exclusiveMax)/.test(keyword) ? 1 : 0;
      const [found = all[0]] =
        sign === 0 ? present : present.sort((a, b) => sign * (Number(a.value) - Number(b.value)));
      if (found === undefined) throw new Error('a schema has at least one layer');
      return found;
    },
  };
}

/** Returns one layer of an object's schema, which requires the fields that any of the `layers` requires. */
function withRequired(layer: DescriptionNode, layers: readonly DescriptionNode[]): Schema {
  return { at: (keyword) => layer.at(keyword), required: layers.map((each) => each.at('required').value) };
}

/** Returns the first value that a schema states itself, or undefined. */
function statedIn(schema: Schema): DescriptionNode | undefined {
  const stated = [
    schema.at('example'),
    schema.at('examples').at('0'),
    schema.at('const'),
    schema.at('default'),
  ];
  return [...stated, ...schema.at('enum').items()].find(({ isAbsent }) => !isAbsent);
}

/** Generates a value from the keywords of a schema. `inner` lists the enclosing schemas and this one. */
function valueOfLayer(schema: Schema, inner: readonly unknown[], depth: number): unknown {
  const stated = statedIn(schema);
  if (stated !== undefined) return stated.value;
  const parts = schema
    .at('allOf')
    .items()
    .map((part) => valueOf(part, inner, depth));
  const choices = [...schema.at('oneOf').items(), ...schema.at('anyOf').items()];
  let chosen: unknown;
  for (const choice of choices) chosen ??= valueOf(choice, inner, depth);
  const own = ownValue(schema, inner, depth);
  const values = [own, ...parts, chosen].filter((value) => value !== undefined && value !== null);
  if (values.length > 0) return values.every(isRecord) ? Object.assign({}, ...values) : values.at(-1);
  return chosen !== null && parts.length + choices.length > 0 ? undefined : null;
}

function ownValue(schema: Schema, within: readonly unknown[], depth: number): unknown {
  const number = (name: string): number | undefined => {
    const part = schema.at(name);
    if (part.isAbsent || typeof part.value === 'boolean') return undefined;
    const value =
      typeof part.value === 'string' && part.value.trim() !== '' ? Number(part.value) : part.value;
    if (typeof value !== 'number' || !Number.isFinite(value)) throw part.expectedError('a number');
    return value;
  };
  switch (typeOf(schema)) {
    case 'object': {
      const required = [schema.at('required').value, ...(schema.required ?? [])].flat();
      const fields = schema
        .at('properties')
        .fields()
        .filter(
          ([name, field]) =>
            ![field, ...field.schemaLayers()].some((layer) => layer.at('writeOnly').value === true) &&
            (depth < FULL_DEPTH || required.includes(name)),
        )
        .map(([name, field]) => [
          name,
          valueOf(field, within, depth + 1) ?? (required.includes(name) ? null : undefined),
        ]);
      return Object.fromEntries(fields.filter(([, value]) => value !== undefined));
    }
    case 'array': {
      const defaultLength = Math.min(depth < FULL_DEPTH ? 1 : 0, number('maxItems') ?? 1);
      const length = Math.min(MAX_LENGTH, Math.max(defaultLength, number('minItems') ?? 0));
      const items = schema.at('items');
      const prefix = schema
        .at('prefixItems')
        .items()
        .map((each) => valueOf(each, within, depth + 1) ?? null);
      const rest = length - prefix.length;
      const item = rest <= 0 || items.isAbsent ? undefined : valueOf(items, within, depth + 1);
      return item === undefined ? prefix : [...prefix, ...Array.from({ length: rest }, () => item)];
    }
    case 'string': {
      const format = String(schema.at('format').value);
      if (Object.hasOwn(FORMATS, format)) return FORMATS[format];
      return 'text'.padEnd(Math.min(MAX_LENGTH, number('minLength') ?? 0), 't').slice(0, number('maxLength'));
    }
    case 'integer':
    case 'number': {
      // An exclusive bound is a boolean flag in OpenAPI 3.0, and a number in 3.1.
      const bound = (name: string, open: string, inwards: number): number => {
        const value = number(open) ?? number(name) ?? -inwards * Infinity;
        return (schema.at(open).value ?? false) === false ? value : value + inwards * grain;
      };
      const grain = number('multipleOf') ?? (typeOf(schema) === 'integer' ? 1 : 1 / 64);
      const [lowerBound, upperBound] = [
        bound('minimum', 'exclusiveMinimum', 1),
        bound('maximum', 'exclusiveMaximum', -1),
      ];
      const value = Math.ceil(Math.max(lowerBound, 1) / grain) * grain;
      return value <= upperBound ? value : Math.floor(upperBound / grain) * grain;
    }
    case 'boolean':
      return true;
    default:
      return null;
  }
}

function typeOf(schema: Schema): string {
  const type = schema.at('type');
  if (type.isAbsent)
    return !schema.at('properties').isAbsent
      ? 'object'
      : schema.at('items').isAbsent && schema.at('prefixItems').isAbsent
        ? 'null'
        : 'array';
  // YAML parses an unquoted null as a value, not as a string.
  const types = [type.value].flat().map(String);
  if (!types.every((each) => TYPES.includes(each))) throw type.expectedError(`one of ${TYPES.join(', ')}`);
  return types.find((each) => each !== 'null') ?? 'null';
}
