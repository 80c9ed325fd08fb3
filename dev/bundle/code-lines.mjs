/**
 * Returns the lines of a script or module, each with the columns at which its code starts and ends. Only spaces and comments are
 * outside them. The spaces in a literal count as code. In a line's `mask`, comments are spaces, and literals are letters.
 *
 * @param {string} code
 */
export async function linesOf(code) {
  const { Visitor, parseSync } = await import('oxc-parser');
  const { program, comments, errors } = parseSync('code.js', code, { sourceType: 'unambiguous' });
  if (errors[0] !== undefined) throw new SyntaxError(errors[0].message);
  const spans = comments.map(({ start, end }) => ({ start, end, filler: ' ' }));
  const addLiteral = (/** @type {import('oxc-parser').Span} */ { start, end }) =>
    void spans.push({ start, end, filler: 'x' });
  new Visitor({ Literal: addLiteral, TemplateElement: addLiteral }).visit(program);
  let masked = '';
  let copied = 0;
  for (const { start, end, filler } of spans.sort((a, b) => a.start - b.start)) {
    masked += code.slice(copied, start) + code.slice(start, end).replace(/[^\n]/g, filler);
    copied = end;
  }
  const masks = (masked + code.slice(copied)).split('\n');
  return code.split('\n').map((text, line) => {
    const mask = masks[line] ?? '';
    return { text, mask, start: mask.length - mask.trimStart().length, end: mask.trimEnd().length };
  });
}
