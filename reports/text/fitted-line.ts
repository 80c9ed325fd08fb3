/** One part of a line whose width is limited. */
interface LinePart {
  /** Empty: there is nothing to say. */
  readonly text: string;
  /** What stands there where the text is too long. */
  readonly short?: string;
  /** The greatest is shortened or left out first. */
  readonly rank: number;
}

/** The parts with commas between them, in their order, as many as there is room for; the most important one always. */
export function fitted(parts: readonly LinePart[], width: number): string {
  let shown = parts.filter(({ text }) => text !== '');
  const line = (): string => shown.map(({ text }) => text).join(', ');
  while (line().length > width) {
    const least = shown.reduce((a, b) => (b.rank > a.rank ? b : a));
    const { short, rank } = least;
    if (short !== undefined && short !== least.text) {
      shown = shown.map((part) => (part === least ? { text: short, rank } : part));
    } else if (shown.length > 1) {
      shown = shown.filter((part) => part !== least);
    } else break;
  }
  return line();
}
