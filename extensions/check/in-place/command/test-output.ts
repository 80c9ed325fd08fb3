/** The number of characters that are kept for error messages. */
const TAIL_CHARS = 100_000;
/** The numbers of distinct lines that are remembered, and of the characters that are compared in each. */
const MAX_KNOWN_LINES = 10_000;
const COMPARED_CHARS = 300;

/** The standard output and standard error of a test command, interleaved. */
export class TestOutput {
  /** The most recent part. */
  tail = '';
  /** The time of the last output, according to `performance.now()`. */
  wroteAt = performance.now();
  /** The time of the last line that differs from all earlier ones in more than its numbers, such as times and ids. */
  newTextAt = this.wroteAt;
  private readonly known = new Set<string>();

  add(text: string): void {
    const { known } = this;
    this.tail += text;
    if (this.tail.length > 2 * TAIL_CHARS) this.tail = this.tail.slice(-TAIL_CHARS);
    this.wroteAt = performance.now();
    if (known.size > MAX_KNOWN_LINES) known.clear();
    const before = known.size;
    for (const line of text.split('\n'))
      known.add(line.replace(/[\w-]+/g, (word) => (/\d/.test(word) ? '0' : word)).slice(0, COMPARED_CHARS));
    if (known.size > before) this.newTextAt = this.wroteAt;
  }
}
