/** A place in a file; lines and columns count from 1. */
export interface Place {
  readonly line: number;
  readonly column: number;
}

/** A part of a file, and where it begins. */
export interface Excerpt extends Place {
  readonly text: string;
}

/** What stands there is none of a history: where, what was found, and what would be right. */
export class HistoryFault extends Error {
  readonly place: Place;

  constructor(place: Place, found: string, expected: string, hint = '') {
    super(`found ${found}, expected ${expected}${hint}`);
    this.name = 'HistoryFault';
    this.place = place;
  }
}

/** Where a character of an excerpt stands, by its index. */
export function placeIn({ text, line, column }: Excerpt, index: number): Place {
  const before = text.slice(0, index).split('\n');
  const last = before.at(-1) ?? '';
  return before.length === 1
    ? { line, column: column + last.length }
    : { line: line + before.length - 1, column: last.length + 1 };
}

/** Where the first character stands that is no blank. */
export function placeOfContent(excerpt: Excerpt): Place {
  return placeIn(excerpt, excerpt.text.length - excerpt.text.trimStart().length);
}
