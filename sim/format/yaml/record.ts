import { Scalar, isMap, isScalar } from 'yaml';
import type { YAMLMap } from 'yaml';
import { closestMatch } from '../../primitives/values/closest-match.ts';
import type { YamlLocation } from './yaml-location.ts';
import { UNREADABLE } from './schema.ts';
import type { JsonSchema, Plain, Schema } from './schema.ts';
import type { YamlValue } from './yaml-source.ts';

/** The definition of one key of a YAML mapping. */
export interface Field<K extends string, T, O extends boolean> {
  readonly key: K;
  readonly schema: Schema<T>;
  readonly optional: O;
  /** One sentence for editors and for the reference. */
  readonly doc: string;
}

/** A field with any key and any type of value. */
export type AnyField = Field<string, unknown, boolean>;

/** The type of the object that a mapping with the fields `F` is parsed to. */
export type RecordOf<F extends readonly AnyField[]> = {
  readonly [E in Extract<F[number], { readonly optional: false }> as E['key']]: FieldValue<E>;
} & {
  readonly [E in Extract<F[number], { readonly optional: true }> as E['key']]?: FieldValue<E>;
};

type FieldValue<E> = E extends Field<string, infer T, boolean> ? T : never;

/** Defines a required key of a mapping. */
export function required<K extends string, T>(key: K, schema: Schema<T>, doc: string): Field<K, T, false> {
  return { key, schema, optional: false, doc };
}

/** Defines an optional key of a mapping. */
export function optional<K extends string, T>(key: K, schema: Schema<T>, doc: string): Field<K, T, true> {
  return { key, schema, optional: true, doc };
}

/**
 * Returns the schema of a mapping that has the given keys and no others. They are parsed in the given order.
 * The `unused` keys are validated and then dropped, because only other readers of the file need them.
 */
export function record<const F extends readonly AnyField[]>(
  what: string,
  fields: F,
  unused: readonly AnyField[] = [],
): Schema<RecordOf<F>> {
  const all = [...fields, ...unused];
  return {
    expected: what,
    read(node, location) {
      const keys = readKeys(node, what, all, location);
      if (keys === null) return UNREADABLE;
      const { items } = keys;
      // A key can be the user's own, and an assignment would lose `__proto__`.
      const entries: [string, unknown][] = [];
      let { isValid } = keys;
      for (const field of all) {
        const item = items.get(field.key);
        if (item === undefined) {
          if (field.optional) continue;
          location.report(node, {
            found: `no ${field.key}`,
            expected: `${field.key}: ${field.schema.expected}`,
          });
          isValid = false;
          continue;
        }
        const read = field.schema.read(item.value, location.key(field.key));
        if (read === UNREADABLE) isValid = false;
        else if (!unused.includes(field)) entries.push([field.key, read]);
      }
      // The cast is safe: all required keys are present, and every value has passed its schema.
      return isValid ? (Object.fromEntries(entries) as RecordOf<F>) : UNREADABLE;
    },
    print(value) {
      const from: { readonly [key: string]: unknown } = value;
      const stated = fields.filter(({ key }) => Object.hasOwn(from, key) && from[key] !== undefined);
      return Object.fromEntries(stated.map(({ key, schema }) => [key, schema.print(from[key])]));
    },
    jsonSchema: () => recordSchema(all),
  };
}

function recordSchema(fields: readonly AnyField[]): JsonSchema {
  const properties: Record<string, Plain> = {};
  for (const field of fields)
    properties[field.key] = { description: field.doc, ...field.schema.jsonSchema() };
  const needed = fields.filter((field) => !field.optional).map((field) => field.key);
  return {
    type: 'object',
    properties,
    ...(needed.length > 0 ? { required: needed } : {}),
    additionalProperties: false,
  };
}

/** A key of a mapping with its value. */
interface Item {
  readonly key: Scalar;
  readonly value: YamlValue;
}

/** The known keys of a mapping with their values, and whether all its keys are valid. */
interface Keys {
  readonly items: ReadonlyMap<string, Item>;
  readonly isValid: boolean;
}

/**
 * Returns the known keys of a mapping, or null if the node is not a mapping. Unknown and duplicate keys are
 * reported and omitted. In another program's file format, unknown keys only cause a warning, and a section
 * may be empty.
 */
function readKeys(
  node: YamlValue,
  what: string,
  fields: readonly AnyField[],
  location: YamlLocation,
): Keys | null {
  const known = fields.map((field) => field.key);
  const { ignored } = location.source;
  const items = new Map<string, Item>();
  if (ignored !== undefined && isScalar(node) && node.value === null) return { items, isValid: true };
  if (!isMap(node)) {
    location.report(node, { expected: what });
    return null;
  }
  let isValid = true;
  for (const pair of node.items) {
    const key = pair.key as YamlValue;
    if (!isScalar(key)) {
      location.report(key, {
        found: `${location.quote(key)} as a key`,
        expected: `one of the keys ${known.join(', ')}`,
      });
      isValid = false;
      continue;
    }
    const name = String(key.value);
    const first = items.get(name);
    if (first !== undefined) {
      const { line } = location.source.lines.linePos(first.key.range?.[0] ?? 0);
      location.report(key, {
        found: `the key ${name} a second time`,
        expected: `it once (first on line ${line})`,
      });
      isValid = false;
    } else if (known.includes(name)) {
      items.set(name, { key, value: valueOf(pair.value, key) });
    } else {
      const expected = `one of the keys ${known.join(', ')}`;
      const nearest = closestMatch(name, known) ?? suggestNestedKey(name, fields, node);
      if (ignored === undefined) {
        location.report(key, { found: `the unknown key ${name}`, expected, nearest });
        isValid = false;
      } else {
        const hint = nearest === null ? '' : `; did you mean ${nearest}?`;
        location.ignore(key, `the unknown key ${name} is ignored${hint}`);
      }
    }
  }
  return { items, isValid };
}

/**
 * Suggests the nested section that a misplaced key belongs in, or returns null if no section has that key. A
 * section that the file already has is preferred.
 */
function suggestNestedKey(name: string, fields: readonly AnyField[], beside: YAMLMap): string | null {
  const having = fields.filter(({ schema }) =>
    Object.hasOwn((schema.jsonSchema()['properties'] ?? {}) as object, name),
  );
  const field = having.find(({ key }) => beside.has(key)) ?? having[0];
  return field === undefined ? null : `${field.key}: { ${name}: … }`;
}

/**
 * Returns the value node of a key. A key without a value, as in `{ a, b }`, gets a null scalar that is
 * positioned right after it.
 */
function valueOf(value: unknown, key: Scalar): YamlValue {
  if (value !== null && value !== undefined) return value as YamlValue;
  const nothing = new Scalar(null);
  const end = key.range?.[1] ?? 0;
  nothing.range = [end, end, end];
  return nothing;
}
