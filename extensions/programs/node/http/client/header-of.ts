/** The value of a header; undefined if it is absent. `headers` alternates names and values. */
export function headerOf(headers: readonly string[], wanted: string): string | undefined {
  for (let at = 0; at < headers.length; at += 2)
    if (isNamed(headers[at] ?? '', wanted)) return headers[at + 1];
  return undefined;
}

/** Returns whether a header name equals `wanted`, ignoring case. `wanted` must be in lower case. */
export function isNamed(name: string, wanted: string): boolean {
  // Comparing lengths first avoids lower-casing most names.
  return name.length === wanted.length && name.toLowerCase() === wanted;
}
