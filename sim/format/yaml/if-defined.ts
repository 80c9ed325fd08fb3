/**
 * Returns `{ [key]: value }`, or an empty object if the value is undefined. Spread it to set an optional
 * property.
 */
export function ifDefined<K extends string, V>(key: K, value: V | undefined): { readonly [E in K]?: V } {
  return (value === undefined ? {} : { [key]: value }) as { readonly [E in K]?: V };
}
