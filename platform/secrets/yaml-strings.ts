import { isScalar, parseDocument, visit } from 'yaml';

/**
 * Changes the strings and keys in a YAML text, and keeps all else as it is written. `key` is the top-level key that a
 * string is under. `mapNumbers` gets each list of numbers, joined by commas, and returns its replacement or null.
 */
export function mapYamlStrings(
  yaml: string,
  map: (text: string, key: unknown) => string,
  mapNumbers?: (numbers: string) => string | null,
): string {
  let mapped = '';
  let copied = 0;
  const replace = ([start, end]: readonly [number, number, number], text: string): void => {
    // A block includes its last line break.
    mapped += yaml.slice(copied, start) + text + (yaml[end - 1] === '\n' ? '\n' : '');
    copied = end;
  };
  visit(parseDocument(yaml), {
    Seq(_, { items, range, flow }) {
      const numbers = items.map((item) => (isScalar(item) ? item.value : null));
      if (!range || !numbers.every((each) => typeof each === 'number')) return;
      const changed = mapNumbers?.(numbers.join(',')) ?? null;
      // Unlike a string, a block list may have the indentation of its key.
      if (changed !== null) replace(range, flow === true ? changed : `  ${changed}`);
    },
    Scalar(_, { value, range }, [, , pair]) {
      if (typeof value !== 'string' || !range) return;
      const changed = map(value, pair !== undefined && 'key' in pair ? String(pair.key) : null);
      if (changed !== value) replace(range, JSON.stringify(changed));
    },
  });
  return mapped + yaml.slice(copied);
}
