/** Characters that command a terminal or change the direction of the text; line feeds and tabs are none of them. */
const COMMANDS = /[^\P{Cc}\n\t]|\p{Cf}/gu;

/** The colours of {@link Paint}. */
const COLOUR = /(\u001b\[\d{1,2}m)/;

/** The text with every such character shown by its number: what stands in a file or a name must not command the terminal. */
export function printable(text: string): string {
  return text.replace(COMMANDS, (sign) => `\\u{${(sign.codePointAt(0) ?? 0).toString(16)}}`);
}

/** The content of a text file with these lines. People print such a file on a terminal, so it is escaped in the same way. */
export function printableFile(lines: readonly string[]): string {
  return `${printable(lines.join('\n'))}\n`;
}

/** {@link printable} for a text with colours, which stay. */
export function printableInColour(text: string): string {
  return text
    .split(COLOUR)
    .map((part, index) => (index % 2 === 1 ? part : printable(part)))
    .join('');
}
