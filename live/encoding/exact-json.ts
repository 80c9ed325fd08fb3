/** What stands for an array with positions that have no value: its length, and the others with their positions. */
interface Sparse {
  readonly $length: number;
  readonly $items: readonly (readonly [position: number, item: unknown])[];
}

/** More positions than an array by node can have. */
const MAX_LENGTH = 2 ** 16;

/**
 * A value as JSON that {@link fromExactJson} reads as the same value. In arrays by node, positions without a value stay so:
 * plain JSON would write null for each of them, which is another value.
 */
export function toExactJson(value: unknown): string {
  // A replacer takes many times as long.
  if (!hasGap(value)) return JSON.stringify(value);
  return JSON.stringify(value, (_key, item: unknown) =>
    Array.isArray(item) && item.includes(undefined) ? sparse(item) : item,
  );
}

/** @throws {SyntaxError} if the text is no JSON, or has such an array that cannot be */
export function fromExactJson(text: string): unknown {
  if (!text.includes('"$length":')) return JSON.parse(text) as unknown;
  return JSON.parse(text, (_key, item: unknown) => (isSparse(item) ? expanded(item) : item)) as unknown;
}

/** Whether some array within the value has a position without a value. */
function hasGap(value: unknown): boolean {
  if (typeof value !== 'object' || value === null) return false;
  if (Array.isArray(value)) return value.includes(undefined) || value.some(hasGap);
  // Without an array for each object: a whole log is looked through.
  for (const key in value) if (hasGap((value as Record<string, unknown>)[key])) return true;
  return false;
}

function sparse(array: readonly unknown[]): Sparse {
  const items: (readonly [number, unknown])[] = [];
  array.forEach((item, position) => {
    if (item !== undefined) items.push([position, item]);
  });
  return { $length: array.length, $items: items };
}

function isSparse(item: unknown): item is Sparse {
  return typeof item === 'object' && item !== null && '$length' in item && '$items' in item;
}

function expanded({ $length: length, $items: items }: Sparse): readonly unknown[] {
  const isLength = Number.isInteger(length) && length >= 0 && length <= MAX_LENGTH;
  if (!isLength || !Array.isArray(items)) throw new SyntaxError('an array by node has no valid length');
  const array = new Array<unknown>(length).fill(undefined);
  for (const [position, item] of items as Sparse['$items']) {
    if (!(position in array)) throw new SyntaxError('an array by node has an item outside its length');
    array[position] = item;
  }
  return array;
}
