/** `{ key: value }`, or nothing at all where there is no value. */
export function given<K extends string, V>(key: K, value: V | undefined): { readonly [E in K]?: V } {
  return (value === undefined ? {} : { [key]: value }) as { readonly [E in K]?: V };
}
