import type { Syntax } from '../../databases/shared/sql-tokens.ts';

/** The number of texts whose results are kept, and the length of the longest such text. */
const LIMITS = { entries: 500, length: 4000 };

/** Returns a function that parses a text only once while it recurs, as the statements of a poll do. */
export function withParseCache<Result>(
  parse: (sql: string, syntax: Syntax) => Result,
): (sql: string, syntax: Syntax) => Result {
  const caches = new WeakMap<Syntax, Map<string, Result>>();
  return (sql, syntax) => {
    const cache = caches.get(syntax) ?? new Map<string, Result>();
    caches.set(syntax, cache);
    const result = cache.get(sql) ?? parse(sql, syntax);
    if (cache.size >= LIMITS.entries) cache.clear();
    if (sql.length <= LIMITS.length) cache.set(sql, result);
    return result;
  };
}
