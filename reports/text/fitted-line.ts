/** One part of a line whose width is limited. */
interface LinePart {
  /** The part's text. An empty part is omitted. */
  readonly text: string;
  /** A shorter text that replaces `text` if the line is too long. */
  readonly short?: string;
  /** The part with the highest rank is shortened or omitted first. */
  readonly rank: number;
}

/**
 * Joins the parts with commas, shortening or omitting parts until the line fits into `width`. The most
 * important part always stays.
 */
export function fitLine(parts: readonly LinePart[], width: number): string {
  let shown = parts.filter(({ text }) => text !== '');
  const line = (): string => shown.map(({ text }) => text).join(', ');
  while (line().length > width) {
    const leastImportant = shown.reduce((a, b) => (b.rank > a.rank ? b : a));
    const { short, rank } = leastImportant;
    if (short !== undefined && short !== leastImportant.text) {
      shown = shown.map((part) => (part === leastImportant ? { text: short, rank } : part));
    } else if (shown.length > 1) {
      shown = shown.filter((part) => part !== leastImportant);
    } else break;
  }
  return line();
}
