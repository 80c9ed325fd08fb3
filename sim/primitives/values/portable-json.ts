import { isMap, isSet } from './any-realm.ts';

/** A JSON value. */
export type Json = null | boolean | number | string | readonly Json[] | { readonly [key: string]: Json };

/** The maximum nesting depth. It exceeds that of any payload, so a deeper value is assumed to be cyclic. */
const MAX_DEPTH = 500;

const MARK = '$';

/**
 * Encodes any value as JSON. A value that JSON cannot represent (`NaN`, `Infinity`, `-Infinity`, `-0`,
 * `undefined`, a `bigint`, `Map`, `Set` or typed array) becomes an object with the key `$`, such as
 * `{"$":"NaN"}`. An ordinary key that starts with `$` is escaped with another.
 *
 * `toJSON` methods are honoured, functions become undefined, and class instances keep only their fields. Keys
 * are sorted, so equal values give equal JSON texts.
 */
export function toPortable(value: unknown): Json {
  return encode(value, 0);
}

/** Returns whether a JSON text has no marker, and is too short to nest too deeply, so that it needs no decoding. */
export function isPlainText(text: string): boolean {
  return text.length < 4 * MAX_DEPTH && !text.includes(MARK) && !text.includes('\\u');
}

/** Decodes the output of {@link toPortable}. Throws an error for an unknown `$` marker. */
export function fromPortable(json: Json): unknown {
  return decode(json, 0);
}

function decode(json: Json, depth: number): unknown {
  if (json === null || typeof json !== 'object') return json;
  // Encoded values never nest this deeply, even if every level has a marker.
  if (depth > 2 * MAX_DEPTH) throw new Error('a value that is nested too deeply');
  if (isList(json)) return json.map((item) => decode(item, depth + 1));
  if (MARK in json) return decodeMarked(json, depth + 1);
  const object: Record<string, unknown> = {};
  for (const key of Object.keys(json).sort()) {
    define(object, key.startsWith(MARK) ? key.slice(1) : key, decode(json[key] ?? null, depth + 1));
  }
  return object;
}

function encode(value: unknown, depth: number): Json {
  if (depth > MAX_DEPTH) throw new Error('a value in a trace refers to itself, or is nested too deeply');
  if (value === null || typeof value === 'string' || typeof value === 'boolean') return value;
  if (typeof value === 'number') {
    return Number.isFinite(value) && !Object.is(value, -0) ? value : { [MARK]: numberName(value) };
  }
  if (typeof value === 'bigint') return { [MARK]: 'bigint', of: value.toString() };
  return typeof value === 'object' ? encodeObject(value, depth + 1) : { [MARK]: 'undefined' };
}

function encodeObject(value: object, depth: number): Json {
  if ('toJSON' in value && typeof value.toJSON === 'function') {
    const json: unknown = Reflect.apply(value.toJSON, value, []);
    return encode(json, depth);
  }
  if (Array.isArray(value)) {
    // Not `map`: that would skip the holes of a sparse list.
    const items: Json[] = [];
    for (const item of value) items.push(encode(item, depth));
    return items;
  }
  if (Object.getPrototypeOf(value) === Object.prototype) return encodeFields(value, depth);
  if (isMap(value)) {
    return {
      [MARK]: 'Map',
      of: Array.from(value, ([k, v]: [unknown, unknown]) => [encode(k, depth), encode(v, depth)]),
    };
  }
  if (isSet(value)) return { [MARK]: 'Set', of: Array.from(value, (item: unknown) => encode(item, depth)) };
  for (const { name, type } of TYPED_ARRAYS) {
    if (value instanceof type) return { [MARK]: name, of: Array.from(value, (item) => encode(item, depth)) };
  }
  return encodeFields(value, depth);
}

function encodeFields(value: object, depth: number): Json {
  const object: Record<string, Json> = {};
  for (const key of Object.keys(value).sort()) {
    const field = (value as Record<string, unknown>)[key];
    define(object, key.startsWith(MARK) ? MARK + key : key, encode(field, depth));
  }
  return object;
}

const TYPED_ARRAYS = [
  { name: 'Uint8Array', type: Uint8Array },
  { name: 'Int8Array', type: Int8Array },
  { name: 'Uint16Array', type: Uint16Array },
  { name: 'Int16Array', type: Int16Array },
  { name: 'Uint32Array', type: Uint32Array },
  { name: 'Int32Array', type: Int32Array },
  { name: 'Float64Array', type: Float64Array },
] as const;

function numberName(value: number): string {
  return Object.is(value, -0) ? '-0' : String(value);
}

/** The values that are encoded as a `$` marker without content. */
const CONSTANTS: ReadonlyMap<Json | undefined, unknown> = new Map<Json | undefined, unknown>([
  ['NaN', NaN],
  ['Infinity', Infinity],
  ['-Infinity', -Infinity],
  ['-0', -0],
  ['undefined', undefined],
]);

function decodeMarked(json: { readonly [key: string]: Json }, depth: number): unknown {
  const mark = json[MARK];
  if (CONSTANTS.has(mark)) return CONSTANTS.get(mark);
  const of = json['of'] ?? null;
  if (mark === 'bigint' && typeof of === 'string' && /^-?[0-9]+$/.test(of)) return BigInt(of);
  if (mark === 'Set') return new Set(listOf(of).map((item) => decode(item, depth)));
  if (mark === 'Map') {
    return new Map(
      listOf(of).map((pair) => {
        const [key = null, value = null] = listOf(pair);
        return [decode(key, depth), decode(value, depth)];
      }),
    );
  }
  const array = TYPED_ARRAYS.find(({ name }) => name === mark);
  if (array === undefined) throw new Error(`"$": ${JSON.stringify(mark)} is not a known marker`);
  return array.type.from(listOf(of).map((item) => Number(decode(item, depth))));
}

function isList(json: Json): json is readonly Json[] {
  return Array.isArray(json);
}

function listOf(json: Json): readonly Json[] {
  if (!isList(json)) throw new Error('a list was expected next to "$"');
  return json;
}

/** Sets an own property, even if the key is `__proto__`. */
function define<A>(object: Record<string, A>, key: string, value: A): void {
  if (key === '__proto__') {
    Object.defineProperty(object, key, { value, enumerable: true, configurable: true, writable: true });
  } else {
    object[key] = value;
  }
}
