/**
 * The maximum length of a text in UTF-16 code units. CI servers keep texts in memory, and show them on one
 * page.
 */
export const MAX_TEXT_LENGTH = 100_000;

/** The maximum length of an attribute's value, which is shown on one line. */
export const MAX_LINE_LENGTH = 1_000;

/**
 * The characters that XML 1.0 forbids even when escaped: most control characters, lone surrogates, U+FFFE and
 * U+FFFF. It also matches the carriage return, which parsers would turn into a newline.
 */
const FORBIDDEN = /[^\t\n\u{20}-\u{d7ff}\u{e000}-\u{fffd}\u{10000}-\u{10ffff}]/gu;

/**
 * Makes a text safe for XML: forbidden characters are replaced by their code points, and a long text is
 * truncated.
 */
export function xmlText(text: string, maxLength: number = MAX_TEXT_LENGTH): string {
  const allowed = text.replace(FORBIDDEN, (sign) => `\\u{${(sign.codePointAt(0) ?? 0).toString(16)}}`);
  if (allowed.length <= maxLength) return allowed;
  // Do not split a surrogate pair.
  const kept = allowed.slice(0, maxLength).replace(/[\ud800-\udbff]$/, '');
  return `${kept}… (${allowed.length - kept.length} more characters)`;
}

/**
 * Makes a text safe for an XML attribute. It becomes a single line, because parsers replace newlines with
 * spaces.
 */
export function xmlLine(text: string): string {
  return xmlText(text.trim().replace(/\s*[\n\t]\s*/g, ' '), MAX_LINE_LENGTH);
}
