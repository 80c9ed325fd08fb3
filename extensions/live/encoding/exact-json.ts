/**
 * The JSON representation of an array with undefined elements: its length, and the defined elements with
 * their positions.
 */
interface SparseArray {
  readonly $length: number;
  readonly $items: readonly (readonly [position: number, item: unknown])[];
}

/**
 * The length that marks an escaped object, whose items are its fields. A user's object needs that if it has the
 * fields of a sparse array.
 */
const ESCAPED = -1;

/**
 * The length that marks a BigInt, whose only item has its digits. A state that release 0.5.0 has acknowledged can contain
 * one. That release cannot store it, and refuses this length.
 */
const BIGINT = -2;

/** The maximum length of a sparse array. It exceeds that of any array indexed by node id. In a longer one, undefined becomes null. */
const MAX_LENGTH = 2 ** 16;

/**
 * Serializes a value as JSON that {@link fromExactJson} reads back unchanged. Undefined array elements, as in
 * arrays indexed by node id, are preserved, whereas plain JSON would turn them into null.
 */
export function toExactJson(value: unknown): string {
  // The common case avoids a replacer function, which is many times slower.
  if (!needsReplacer(value)) return JSON.stringify(value);
  return JSON.stringify(value, (_key, item: unknown) => {
    if (typeof item === 'bigint') return { $length: BIGINT, $items: [[0, String(item)]] };
    if (Array.isArray(item))
      return item.length <= MAX_LENGTH && item.includes(undefined) ? toSparse(item) : item;
    if (!isSparse(item)) return item;
    return { $length: ESCAPED, $items: Object.entries(item).filter(([, field]) => field !== undefined) };
  });
}

/**
 * Parses JSON written by {@link toExactJson}.
 *
 * @throws {SyntaxError} if the text is not JSON, or contains an invalid sparse array
 */
export function fromExactJson(text: string): unknown {
  const value: unknown = JSON.parse(text);
  // A reviver function would be several times slower, and most heartbeats have a sparse array.
  return text.includes('"$length":') ? expandAll(value) : value;
}

/** Replaces the sparse arrays within a parsed value, the innermost first. */
function expandAll(value: unknown): unknown {
  if (typeof value !== 'object' || value === null) return value;
  if (Array.isArray(value)) return value.map(expandAll);
  const fields = value as Record<string, unknown>;
  for (const key of Object.keys(fields)) fields[key] = expandAll(fields[key]);
  return isSparse(value) ? expandSparse(value) : value;
}

/** Returns whether the value contains a BigInt, an array with an undefined element, or an object that may need escaping. */
function needsReplacer(value: unknown): boolean {
  if (typeof value !== 'object' || value === null) return typeof value === 'bigint';
  if (Array.isArray(value)) return value.includes(undefined) || value.some(needsReplacer);
  // `for…in` avoids allocating an array per object, which matters when a whole log is scanned.
  for (const key in value)
    if (key === '$items' || needsReplacer((value as Record<string, unknown>)[key])) return true;
  return false;
}

function toSparse(array: readonly unknown[]): SparseArray {
  const items: (readonly [number, unknown])[] = [];
  array.forEach((item, position) => {
    if (item !== undefined) items.push([position, item]);
  });
  return { $length: array.length, $items: items };
}

function isSparse(item: unknown): item is SparseArray {
  return typeof item === 'object' && item !== null && '$length' in item && '$items' in item;
}

function expandSparse({ $length: length, $items: items }: SparseArray): unknown {
  if (length === ESCAPED && Array.isArray(items) && items.every((item) => Array.isArray(item)))
    return Object.fromEntries(items);
  const digits = length === BIGINT && Array.isArray(items) ? (items as SparseArray['$items'])[0]?.[1] : null;
  if (typeof digits === 'string') return BigInt(digits);
  const isLength = Number.isInteger(length) && length >= 0 && length <= MAX_LENGTH;
  if (!isLength || !Array.isArray(items)) throw new SyntaxError('an array by node has no valid length');
  const array = new Array<unknown>(length).fill(undefined);
  for (const [position, item] of items as SparseArray['$items']) {
    if (!(position in array)) throw new SyntaxError('an array by node has an item outside its length');
    array[position] = item;
  }
  return array;
}
