import type { YamlLocation } from './yaml-location.ts';
import type { YamlValue } from './yaml-source.ts';

/** A value that both YAML and JSON can represent. */
export type Plain = string | number | boolean | null | readonly Plain[] | { readonly [key: string]: Plain };

/** A JSON schema (draft 2020-12), as data. */
export type JsonSchema = { readonly [key: string]: Plain };

/** The result of {@link Schema.read} for an invalid value, whose problems have been reported. */
export const UNREADABLE: unique symbol = Symbol('unreadable');

/**
 * The schema of a value in a YAML file. It parses the value and reports each problem with its line and
 * column, prints the value, and describes it as a JSON schema for editors.
 *
 * One definition serves all three purposes, so they cannot disagree: `read` accepts exactly what `jsonSchema`
 * describes (except for rules that span several values), and parses the output of `print` to the same value.
 */
export interface Schema<T> {
  /** A description of the valid values for error messages, such as `a duration such as 200ms`. */
  readonly expected: string;
  read(node: YamlValue, location: YamlLocation): T | typeof UNREADABLE;
  print(value: T): Plain;
  jsonSchema(): JsonSchema;
}

/** The type of the values that a schema parses. */
export type ValueOf<S> = S extends Schema<infer T> ? T : never;

/**
 * Returns a schema that converts another schema's values with `to` after parsing, and with `from` before
 * printing.
 */
export function mapSchema<A, B>(schema: Schema<A>, to: (value: A) => B, from: (value: B) => A): Schema<B> {
  return {
    expected: schema.expected,
    read(node, location) {
      const value = schema.read(node, location);
      return value === UNREADABLE ? UNREADABLE : to(value);
    },
    print: (value) => schema.print(from(value)),
    jsonSchema: () => schema.jsonSchema(),
  };
}
