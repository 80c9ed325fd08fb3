/**
 * Matches the characters that control a terminal or change the text direction, except for line feeds and
 * tabs.
 */
const COMMANDS = /[^\P{Cc}\n\t]|\p{Cf}/gu;

/** Matches the colour escape sequences of {@link Paint}. */
const COLOUR = /(\u001b\[\d{1,2}m)/;

/**
 * Replaces control characters with their code points, so that text from a file or a name cannot control the
 * terminal.
 */
export function printable(text: string): string {
  return text.replace(COMMANDS, (sign) => `\\u{${(sign.codePointAt(0) ?? 0).toString(16)}}`);
}

/** Joins lines into the content of a text file, with control characters escaped because people print such files. */
export function printableFile(lines: readonly string[]): string {
  return `${printable(lines.join('\n'))}\n`;
}

/** Escapes control characters as {@link printable} does, but keeps colour codes. */
export function printableInColour(text: string): string {
  return text
    .split(COLOUR)
    .map((part, index) => (index % 2 === 1 ? part : printable(part)))
    .join('');
}
