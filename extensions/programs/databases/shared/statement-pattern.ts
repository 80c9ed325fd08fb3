/** The length of a pattern. It covers the verb and the table, or the digest of a Redis script. */
const MAX_LENGTH = 60;

const SCRIPT_DIGEST = /^[\da-f]{40}$/;

/** Returns the beginning of a statement in lower case, with `?` for the values that differ between its executions. */
export function statementPattern(statement: string): string {
  return statement
    .toLowerCase()
    .replace(/\/\*[^]*?\*\//g, ' ')
    .replace(/'[^']*'/g, '?')
    .replace(/[\w$-]+/g, (word) => (/\d/.test(word) && !SCRIPT_DIGEST.test(word) ? '?' : word))
    .replace(/[^!-~]+/g, ' ')
    .trimStart()
    .slice(0, MAX_LENGTH)
    .trimEnd();
}

/** Whether a statement begins like a pattern, or like another statement. */
export function matchesPattern(statement: string, pattern: string): boolean {
  const own = statementPattern(statement);
  return own === pattern || own.startsWith(statementPattern(pattern));
}
