/** Matches what a CI service takes for the start of one of its commands, such as `::error::`, if it begins a line. */
export const CI_COMMAND = /^(?:::|##)/;

/** Returns a user's text as part of a single line, in which it cannot pass for other output or for a CI command. */
export function inlineText(text: string): string {
  const line = text.replace(/\s*[\n\r\u0085\u2028\u2029]\s*/g, ' ');
  return CI_COMMAND.test(line.trimStart()) ? `"${line}"` : line;
}
