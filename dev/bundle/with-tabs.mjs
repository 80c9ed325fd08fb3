import { linesOf } from './code-lines.mjs';

/**
 * Returns a module with a tab for each four spaces of its indentation, which make up a seventh of the compiler's output.
 * The text of template literals stays as it is.
 *
 * @param {string} code
 */
export async function withTabs(code) {
  return (await linesOf(code))
    .map(({ text, start }) => text.slice(0, start).replaceAll('    ', '\t') + text.slice(start))
    .join('\n');
}
