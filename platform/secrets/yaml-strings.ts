import { parseDocument, visit } from 'yaml';

/**
 * Changes the strings and keys in a YAML text, and keeps all else as it is written. `key` is the top-level key that a
 * string is under.
 */
export function mapYamlStrings(yaml: string, map: (text: string, key: unknown) => string): string {
  let mapped = '';
  let copied = 0;
  visit(parseDocument(yaml), {
    Scalar(_, { value, range }, [, , pair]) {
      if (typeof value !== 'string' || !range) return;
      const changed = map(value, pair !== undefined && 'key' in pair ? String(pair.key) : null);
      if (changed === value) return;
      const [start, end] = range;
      // A block scalar includes its last line break.
      mapped += yaml.slice(copied, start) + JSON.stringify(changed) + (yaml[end - 1] === '\n' ? '\n' : '');
      copied = end;
    },
  });
  return mapped + yaml.slice(copied);
}
