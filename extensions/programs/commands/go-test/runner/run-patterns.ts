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

/**
 * The value of `-run` for one test; null if the patterns leave it out. It needs no test binary, so a pattern
 * that JavaScript cannot read leaves out nothing.
 */
export function patternFor(name: string, { run, skip }: { run: string; skip: string | null }): string | null {
  const skipping = skip === null ? [] : alternativesOf(skip);
  if (skipping.some(({ tests, subtests }) => subtests === '' && matches(tests, name) === true)) return null;
  const selecting = alternativesOf(run).filter(({ tests }) => matches(tests, name) !== false);
  return selecting.map(({ subtests }) => `^${name}$${subtests}`).join('|') || null;
}

/** Returns null for a syntax that only Go has. The flag `u` refuses such a pattern instead of misreading it. */
function matches(pattern: string, name: string): boolean | null {
  try {
    return new RegExp(pattern, 'u').test(name);
  } catch {
    return null;
  }
}
