import type { LineCounter, YAMLError } from 'yaml';
import { lookAlikeIn } from '../../runs/trace/look-alikes.ts';
import type { Problem } from './problem.ts';

/** What a problem has found if the text was copied from Markdown. */
export const FENCE = 'a fence (```)';

/** Describes an error of the parser. `noun` is what the text should contain, such as `scenario`. */
export function syntaxProblem(
  file: string,
  text: string,
  lines: LineCounter,
  error: YAMLError,
  noun: string,
): Problem {
  const { line, col } = lines.linePos(error.pos[0]);
  const position = { file, line, column: col, path: '' };
  if (error.code === 'MULTIPLE_DOCS') {
    return { ...position, found: 'a second document', expected: `one ${noun} in a file`, nearest: null };
  }
  if (/^\s*```/m.test(text.slice(error.pos[0]))) {
    const expected = `the ${noun} alone, without the fences of Markdown`;
    return { ...position, found: FENCE, expected, nearest: null };
  }
  if (error.code === 'BAD_SCALAR_START' && text[error.pos[0]] === '@') {
    const word = /^@[\w-]*/.exec(text.slice(error.pos[0]))?.[0] ?? '@';
    const expected = 'quotation marks around a word that begins with @ (YAML reserves that sign)';
    return { ...position, found: word, expected, nearest: `"${word}"` };
  }
  if (error.message.startsWith('Nested mappings are not allowed in compact mappings')) {
    const expected = 'one value: text that contains a colon and a space needs quotation marks';
    return { ...position, found: 'a second colon in a line', expected, nearest: null };
  }
  return {
    ...position,
    found: `invalid YAML (${normalizeMessage(error.message)})`,
    expected: `valid YAML 1.2${lookAlikeNear(text, error.pos[0], lines)}`,
    nearest: null,
  };
}

/**
 * Returns a hint about a look-alike character that may have caused a syntax error, in the line of the error
 * or the previous line.
 */
function lookAlikeNear(text: string, offset: number, lines: LineCounter): string {
  const start = text.lastIndexOf('\n', offset - 1) + 1;
  const end = text.indexOf('\n', offset);
  const there = lookAlikeBetween(text, start, end < 0 ? text.length : end, lines);
  return there === '' ? lookAlikeBetween(text, text.lastIndexOf('\n', start - 2) + 1, start, lines) : there;
}

/**
 * Returns a hint about a Unicode look-alike of an ASCII character in part of a text, with its position, or an
 * empty string.
 */
export function lookAlikeBetween(text: string, from: number, to: number, lines: LineCounter): string {
  const found = lookAlikeIn(text.slice(from, to).replace(/(^|\s)#.*/, ''));
  if (found === null) return '';
  const { line, col } = lines.linePos(from + found.offset);
  return ` (${line}:${col} is ${found.name}: write ${found.plain})`;
}

function normalizeMessage(message: string): string {
  return message.replace(/\s+/g, ' ').replace(/[.:]+$/, '');
}
