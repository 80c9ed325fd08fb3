/** Interns strings and numbers them, because a run repeats most of its texts many times. */
export class StringTable {
  readonly texts: string[] = [];
  private readonly numbers = new Map<string, number>();

  /** Returns a text's index, adding the text if it is new. */
  numberOf(text: string): number {
    const known = this.numbers.get(text);
    if (known !== undefined) return known;
    const number = this.texts.length;
    this.texts.push(text);
    this.numbers.set(text, number);
    return number;
  }
}
