import { isSeq } from 'yaml';
import type { YamlValue } from './yaml-source.ts';
import { UNREADABLE } from './schema.ts';
import type { Schema } from './schema.ts';

/** The length limits of a list, and whether its items must be distinct. */
interface ListLimits {
  readonly min?: number;
  readonly max?: number;
  readonly distinct?: boolean;
}

/** Returns the schema of a list of items. All items are validated, even after an invalid one. */
export function listOf<T>(item: Schema<T>, plural: string, limits: ListLimits = {}): Schema<readonly T[]> {
  const min = limits.min ?? 0;
  const max = limits.max ?? 100_000;
  const expected = min > 0 ? `a list of at least ${min} ${plural}` : `a list of ${plural}`;
  return {
    expected,
    read(node, location) {
      if (!isSeq(node)) {
        location.report(node, { expected });
        return UNREADABLE;
      }
      if (node.items.length < min || node.items.length > max) {
        const found = `a list of ${node.items.length}`;
        location.report(node, {
          found,
          expected: node.items.length < min ? expected : `at most ${max} ${plural}`,
        });
        return UNREADABLE;
      }
      const values: T[] = [];
      let isValid = true;
      node.items.forEach((each, index) => {
        const value = item.read(each as YamlValue, location.item(index));
        if (value === UNREADABLE) {
          isValid = false;
        } else if (limits.distinct === true && values.includes(value)) {
          const found = `${location.quote(each as YamlValue)} a second time`;
          location.item(index).report(each as YamlValue, { found, expected: `each of the ${plural} once` });
          isValid = false;
        } else {
          values.push(value);
        }
      });
      return isValid ? values : UNREADABLE;
    },
    print: (values) => values.map((value) => item.print(value)),
    jsonSchema: () => ({
      type: 'array',
      items: item.jsonSchema(),
      ...(min > 0 ? { minItems: min } : {}),
      ...(limits.distinct === true ? { uniqueItems: true } : {}),
    }),
  };
}
