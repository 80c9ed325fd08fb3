/** Stands for a column that holds JSON's null, which is not SQL's NULL. */
export const JSON_NULL = '<JSON null>';

const STRING_OR_NUMBER = /"[^"\\]*(?:\\.[^"\\]*)*"|-?\d[\d.eE+-]*/g;

/** Returns a number if a double holds the value exactly, and otherwise its digits. Trailing zeros do not count. */
export function exactNumber(text: string): number | string {
  const digits = /^-?\d+\.\d+$/.test(text) ? text.replace(/\.?0+$/, '') : text;
  const number = Number(digits);
  return Number.isFinite(number) && String(number) === digits ? number : digits;
}

/**
 * Parses JSON without rounding: a number that no double holds becomes a string.
 *
 * @throws {SyntaxError} if the text is not JSON
 */
export function parseExactJson(text: string): unknown {
  const parsed: unknown = JSON.parse(text);
  if (!/\d[\d.]{15}|\d[eE]/.test(text)) return parsed;
  return JSON.parse(
    text.replace(STRING_OR_NUMBER, (token) =>
      token.startsWith('"') ? token : JSON.stringify(exactNumber(token)),
    ),
  );
}

/**
 * Replaces each string that holds a JSON object or array by its value, at any depth. Such a value is compared
 * field by field, because only some of its fields may be generated.
 */
export function expandJson(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(expandJson);
  if (typeof value === 'object' && value !== null)
    return Object.fromEntries(Object.entries(value).map(([key, field]) => [key, expandJson(field)]));
  if (typeof value !== 'string' || !/^\s*[[{]/.test(value)) return value;
  try {
    return expandJson(parseExactJson(value));
  } catch {
    return value;
  }
}

/** Returns the items of a PostgreSQL array. One with several dimensions, or with explicit bounds, stays a text. */
export function parsePostgresArray(text: string): readonly (string | null)[] | string {
  const tokens = text.match(/"[^"\\]*(?:\\[^][^"\\]*)*"|[{}]|[^,{}"]+/g) ?? [];
  const items = tokens.slice(1, -1);
  if (tokens[0] !== '{' || items.includes('{')) return text;
  return items.map((item) =>
    item.startsWith('"') ? item.slice(1, -1).replace(/\\([^])/g, '$1') : item === 'NULL' ? null : item,
  );
}
