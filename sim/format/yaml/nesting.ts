/**
 * The maximum depth of nested brackets in a YAML file; `MAX_INDENTATION` limits its indentation. Both are far
 * below the depth at which the YAML parser's stack or regular expressions overflow.
 */
const MAX_BRACKETS = 40;
const MAX_INDENTATION = 80;

/**
 * Returns the offset at which a text exceeds the nesting limits, or -1 if it does not. This is a fast
 * approximation that runs before the parser.
 */
export function tooDeepAt(text: string): number {
  let depth = 0;
  for (let lineStart = 0; lineStart <= text.length;) {
    const newline = text.indexOf('\n', lineStart);
    const lineEnd = newline < 0 ? text.length : newline;
    let indented = true;
    for (let i = lineStart; i < lineEnd; i++) {
      const letter = text[i];
      // Leading spaces and the indicators `-`, `?` and `:` all count as indentation.
      if (indented && letter !== ' ' && !'-?:'.includes(letter ?? '')) {
        indented = false;
        if (letter === '#') break;
      }
      if (indented && i - lineStart >= MAX_INDENTATION) return i;
      if (letter === '[' || letter === '{') depth += 1;
      else if ((letter === ']' || letter === '}') && depth > 0) depth -= 1;
      if (depth > MAX_BRACKETS) return i;
    }
    lineStart = lineEnd + 1;
  }
  return -1;
}
