/**
 * Removes the comments that have their lines to themselves. All code keeps its line and column, so a source map
 * remains valid.
 *
 * @param {string} script
 */
export async function withoutComments(script) {
  const { parse } = await import('acorn');
  /** @type {import('acorn').Comment[]} */
  const comments = [];
  parse(script, { ecmaVersion: 'latest', onComment: comments });
  let [result, copied] = ['', 0];
  for (const { start, end } of comments) {
    const lineStart = script.lastIndexOf('\n', start) + 1;
    if (script[end] !== '\n' || script.slice(lineStart, start).trim() !== '') continue;
    result += script.slice(copied, lineStart) + script.slice(start, end).replace(/[^\n]/g, '');
    copied = end;
  }
  return result + script.slice(copied);
}
