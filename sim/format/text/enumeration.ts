/** Formats a list for use in a sentence: `ctrl1`, `ctrl1 and ctrl2`, `ctrl1, ctrl2 and ctrl3`. */
export function formatList(parts: readonly string[]): string {
  const last = parts.at(-1) ?? '';
  return parts.length < 2 ? last : `${parts.slice(0, -1).join(', ')} and ${last}`;
}
