/** One alternative of a value of `-run`: the pattern for tests, and the rest for their subtests, with its slash. */
export interface RunAlternative {
  readonly tests: string;
  readonly subtests: string;
}

/** Splits a value of `-run` as Go does: at each `|` and `/` outside brackets and parentheses. */
export function alternativesOf(pattern: string): readonly RunAlternative[] {
  const all = splitAt('|', pattern).map((alternative) => {
    const [tests = ''] = splitAt('/', alternative);
    return { tests, subtests: alternative.slice(tests.length) };
  });
  return all.every(({ subtests }) => subtests === '') ? [{ tests: pattern, subtests: '' }] : all;
}

function splitAt(separator: string, pattern: string): readonly string[] {
  const parts = [''];
  let [brackets, parentheses] = [0, 0];
  for (const token of pattern.match(/\\[^]?|[^]/g) ?? []) {
    if (token === '[') brackets += 1;
    else if (token === ']') brackets = Math.max(0, brackets - 1);
    else if (brackets === 0) parentheses += Number(token === '(') - Number(token === ')');
    if (token === separator && brackets === 0 && parentheses === 0) parts.push('');
    else parts.push(`${parts.pop()}${token}`);
  }
  return parts;
}
