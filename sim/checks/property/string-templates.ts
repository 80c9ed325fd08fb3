/*
 * Finds the fixed parts of the messages that a user's code can build, so that `patternOf` can group failures whose
 * messages differ only in their values. This is a scanner and no parser, because `sim` is pure and loads no native code,
 * and because the text of a single method is no valid program. If it misreads a source, failures are only grouped
 * less well: no verdict depends on it.
 */

/**
 * A string template in source code, represented by its literal parts. A value is inserted between each two
 * parts.
 */
export type StringTemplate = readonly string[];

/**
 * Extracts the string templates from source code, including concatenations such as `'no seat for ' + name`.
 */
export function extractTemplates(source: string): readonly StringTemplate[] {
  const found: string[][] = [];
  for (let at = 0; at < source.length;) at = readCode(source, at, found);
  return found;
}

/** Scans code up to the end of the enclosing block, and returns the position after it. */
function readCode(source: string, from: number, found: string[][]): number {
  let depth = 0;
  let at = from;
  while (at < source.length) {
    const char = source.charAt(at);
    at += 1;
    if (char === '{') depth += 1;
    else if (char === '}') {
      if (depth === 0) return at;
      depth -= 1;
    } else if (char === '/' && source.charAt(at) === '/') at = lineEnd(source, at);
    else if (isQuote(char)) at = readConcatenation(source, at, found);
  }
  return at;
}

function isQuote(char: string): boolean {
  return char === "'" || char === '"' || char === '`';
}

function lineEnd(source: string, from: number): number {
  const end = source.indexOf('\n', from);
  return end === -1 ? source.length : end;
}

/**
 * Matches source that ends with an operand and a plus sign, so that a following string is appended to a
 * value.
 */
const VALUE_BEFORE = /[^+\s]\s*\+\s*$/;
const PLUS = /\s*\+(?![+=])\s*/y;

/**
 * Scans a string literal from after its opening quote, and everything that is concatenated to it. Returns the
 * position after the expression.
 */
function readConcatenation(source: string, from: number, found: string[][]): number {
  const parts = VALUE_BEFORE.test(source.slice(Math.max(0, from - 20), from - 1)) ? ['', ''] : [''];
  found.push(parts);
  let at = readLiteral(source, from, parts, found);
  for (;;) {
    PLUS.lastIndex = at;
    const [plus = ''] = PLUS.exec(source) ?? [];
    if (plus === '') return at;
    at += plus.length;
    if (isQuote(source.charAt(at))) at = readLiteral(source, at + 1, parts, found);
    else {
      parts.push('');
      at = readValue(source, at, found);
    }
  }
}

/**
 * Scans an operand of a concatenation, and returns the position of the next plus sign or of the end of the
 * expression.
 */
function readValue(source: string, from: number, found: string[][]): number {
  let depth = 0;
  let at = from;
  while (at < source.length) {
    const char = source.charAt(at);
    if (depth === 0 && /[+,;:?)\]}\n]/.test(char)) return at;
    at += 1;
    if (isQuote(char)) at = readConcatenation(source, at, found);
    else if (/[([{]/.test(char)) depth += 1;
    else if (/[)\]}]/.test(char)) depth -= 1;
  }
  return at;
}

/**
 * Scans a string literal, and returns the position after its closing quote. It also stops at the end of the
 * line, because the opening quote may have been inside a regular expression or a comment.
 */
function readLiteral(source: string, from: number, parts: string[], found: string[][]): number {
  const quote = source.charAt(from - 1);
  const add = (char: string): void => {
    parts.push(`${parts.pop() ?? ''}${char}`);
  };
  let at = from;
  while (at < source.length) {
    const char = source.charAt(at);
    at += 1;
    if (char === quote || (char === '\n' && quote !== '`')) break;
    if (char === '\\') {
      const escaped = source.charAt(at);
      add(escaped === 'n' ? '\n' : escaped);
      at += 1;
    } else if (quote === '`' && char === '$' && source.charAt(at) === '{') {
      at = readCode(source, at + 1, found);
      parts.push('');
    } else add(char);
  }
  return at;
}
