import { isMap, isScalar } from 'yaml';
import { closestMatch } from '../../primitives/values/closest-match.ts';
import { UNREADABLE } from './schema.ts';
import type { Schema } from './schema.ts';

/** One variant of a keyed union: a form of YAML mapping that is identified by the presence of `key`. */
export interface Variant<T> {
  readonly key: string;
  readonly schema: Schema<T>;
}

/** The definition of a keyed union. */
interface Union<T> {
  /** The noun for a value of the union in error messages, such as `fault`. */
  readonly noun: string;
  readonly variants: readonly Variant<T>[];
  /** Keys that all variants share, such as `at`. */
  readonly common: readonly string[];
  /** Returns the identifying key of the variant that a value belongs to. */
  keyOf(value: T): string;
}

/**
 * Returns the schema of a mapping with several variants, each identified by a key that only it has, as in `{
 * at: 20s, crash: ctrl1 }`. The variant is selected first, so that error messages refer to the intended one.
 */
export function keyedUnion<T>(union: Union<T>): Schema<T> {
  const variantKeys = union.variants.map((variant) => variant.key);
  const expected = `a mapping with one of ${variantKeys.join(', ')}`;
  return {
    expected,
    read(node, location) {
      if (!isMap(node)) {
        location.report(node, { expected });
        return UNREADABLE;
      }
      const keys = node.items.flatMap((pair) => (isScalar(pair.key) ? [pair.key] : []));
      const presentKeys = keys.filter((key) => variantKeys.includes(String(key.value)));
      const [first] = presentKeys;
      if (first === undefined) {
        const stray = keys.find((key) => !union.common.includes(String(key.value)));
        if (stray === undefined) {
          location.report(node, { found: `no ${union.noun}`, expected });
        } else {
          const name = String(stray.value);
          const nearest = closestMatch(name, variantKeys) ?? closestMatch(name, union.common);
          const found = `the unknown ${union.noun} ${name}`;
          location.report(stray, { found, expected: `one of ${variantKeys.join(', ')}`, nearest });
        }
        return UNREADABLE;
      }
      const other = presentKeys.find((key) => key.value !== first.value);
      if (other !== undefined) {
        const found = `${String(other.value)} together with ${String(first.value)}`;
        location.report(other, { found, expected: `one ${union.noun} per list item` });
        return UNREADABLE;
      }
      const variant = union.variants.find(({ key }) => key === first.value);
      return variant === undefined ? UNREADABLE : variant.schema.read(node, location);
    },
    print(value) {
      const variantKey = union.keyOf(value);
      const variant = union.variants.find((each) => each.key === variantKey);
      if (variant === undefined) throw new Error(`no form of a ${union.noun} is called ${variantKey}`);
      return variant.schema.print(value);
    },
    jsonSchema: () => ({ anyOf: union.variants.map(({ schema }) => schema.jsonSchema()) }),
  };
}
