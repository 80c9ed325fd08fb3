import type { ColumnShifts } from '../../../../../platform/programs/code-meter.ts';

interface Edit {
  readonly start: number;
  readonly end: number;
  readonly text: string;
}

const LINE_BREAK = /\r\n?|[\n\u2028\u2029]/g;

/** Replacements in source code that keep every line where it is. They must not overlap. */
export class TextEdits {
  private readonly source: string;
  private readonly edits: Edit[] = [];

  constructor(source: string) {
    this.source = source;
  }

  get isEmpty(): boolean {
    return this.edits.length === 0;
  }

  /**
   * Replaces a range with `text`, which must not contain a line break. Line breaks in the range are kept
   * after the new text.
   */
  replace(start: number, end: number, text: string): void {
    this.edits.push({ start, end, text });
  }

  insert(at: number, text: string): void {
    this.replace(at, at, text);
  }

  /**
   * Replaces a range like `replace`, but pads the text so that the following code keeps its column where
   * possible.
   */
  overwrite(start: number, end: number, text: string): void {
    const isOneLine = this.source.slice(start, end).search(LINE_BREAK) < 0;
    this.replace(start, end, isOneLine ? text.padEnd(end - start) : text);
  }

  apply(): { readonly code: string; readonly shifts: ColumnShifts } {
    const parts: string[] = [];
    const shifts: ColumnShifts[number][] = [];
    let [done, line, column] = [0, 0, 0];
    const append = (text: string): void => {
      parts.push(text);
      column += text.length;
      for (const { 0: found, index } of text.matchAll(LINE_BREAK)) {
        line += 1;
        column = text.length - index - found.length;
      }
    };
    for (const { start, end, text } of this.edits.toSorted((a, b) => a.start - b.start || a.end - b.end)) {
      append(this.source.slice(done, start));
      const old = this.source.slice(start, end);
      const firstBreak = old.search(LINE_BREAK);
      if (firstBreak < 0 && text.length !== old.length) shifts.push([line, column, text.length, old.length]);
      append(text);
      if (firstBreak >= 0) append(old.slice(firstBreak).replace(/./g, ' '));
      done = end;
    }
    parts.push(this.source.slice(done));
    return { code: parts.join(''), shifts };
  }
}

/**
 * Maps a 0-based column in the edited code back to the original. A column inside a replacement maps to the
 * start of the replaced range.
 */
export function columnBefore(shifts: ColumnShifts, line: number, column: number): number {
  let moved = 0;
  for (const [atLine, at, length, oldLength] of shifts) {
    if (atLine < line) continue;
    if (atLine > line || at > column) break;
    if (column < at + length) return at - moved;
    moved += length - oldLength;
  }
  return column - moved;
}
