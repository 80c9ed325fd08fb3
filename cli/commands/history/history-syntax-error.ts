/** A position in a file. Lines and columns are counted from 1. */
export interface TextPosition {
  readonly line: number;
  readonly column: number;
}

/** A piece of a file's text, and the position at which it begins. */
export interface Excerpt extends TextPosition {
  readonly text: string;
}

/** The error for invalid content in a history file, with its position and the found and expected values. */
export class HistorySyntaxError extends Error {
  readonly position: TextPosition;

  constructor({ line, column }: TextPosition, found: string, expected: string, hint = '') {
    super(`found ${found}, expected ${expected}${hint}`);
    this.name = 'HistorySyntaxError';
    this.position = { line, column };
  }
}

/** Returns the file position of the character at an index of an excerpt. */
export function positionIn({ text, line, column }: Excerpt, index: number): TextPosition {
  const before = text.slice(0, index).split('\n');
  const last = before.at(-1) ?? '';
  return before.length === 1
    ? { line, column: column + last.length }
    : { line: line + before.length - 1, column: last.length + 1 };
}

/** Returns the file position of an excerpt's first non-blank character. */
export function positionOfContent(excerpt: Excerpt): TextPosition {
  return positionIn(excerpt, excerpt.text.length - excerpt.text.trimStart().length);
}
