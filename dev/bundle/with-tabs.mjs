/**
 * Returns a module with a tab for each four spaces of its indentation, which make up a seventh of the compiler's output.
 * The text of template literals stays as it is.
 *
 * @param {string} code
 */
export async function withTabs(code) {
  const { parse } = await import('acorn');
  let [result, copied] = ['', 0];
  parse(code, {
    ecmaVersion: 'latest',
    sourceType: 'module',
    onToken({ start, end }) {
      result += code.slice(copied, start).replaceAll('    ', '\t') + code.slice(start, end);
      copied = end;
    },
  });
  return result;
}
