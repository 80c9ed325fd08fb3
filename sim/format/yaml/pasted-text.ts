import { lookAlikeIn } from '../../index.ts';
import type { Problem } from './problem.ts';

/**
 * Returns the one cause of all syntax errors in a text that was copied from a page: an indentation with other spaces than
 * YAML's, or a title above the document. A cause counts only if the text without it `isValid`.
 */
export function pastedTextProblem(
  file: string,
  text: string,
  isValid: (text: string) => boolean,
): Problem | null {
  const lines = text.split('\n');
  const common = { file, path: '', nearest: null };
  const indented = lines.findIndex((line) => /^ *(?! )\p{Zs}/u.test(line));
  if (indented >= 0 && isValid(text.replaceAll(/\p{Zs}/gu, ' '))) {
    const line = lines[indented] ?? '';
    const at = line.search(/[^ ]/);
    const found = `${lookAlikeIn(line.charAt(at))?.name ?? 'a special space'} in the indentation`;
    return {
      ...common,
      line: indented + 1,
      column: at + 1,
      found,
      expected: 'plain spaces, here and in the other lines',
    };
  }
  const first = lines.findIndex((line) => /^\s*[^\s#]/.test(line));
  const start = lines.findIndex((line) => /^[\w.-]+:(?:\s|$)/.test(line));
  // A key that lacks its colon, or the space after it, is no title.
  const isTitle =
    /^\p{L}/u.test(lines[first] ?? '') &&
    lines.slice(first, start).every((line) => !/^\s+[^\s#]|^[\w.-]+\s*:/.test(line));
  if (first >= start || !isTitle || !isValid(lines.slice(start).join('\n'))) return null;
  return {
    ...common,
    line: first + 1,
    column: 1,
    found: 'a line of text before the first key',
    expected: '`key: value`, or # before a title',
  };
}
