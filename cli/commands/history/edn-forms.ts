import type { TraceText } from '../../../sim/index.ts';
import type { Excerpt } from './history-fault.ts';
import { HistoryFault } from './history-fault.ts';
import { cutShort } from './history-line.ts';

/** What may stand between maps without a meaning: blanks, commas, comments, and the tags of records. */
const BETWEEN = /(?:[\s,]+|;[^]*|#(?![_"{([])[^\s,;"{}()[\]]*)*/y;

/** Anything else up to the next blank or bracket. */
const TOKEN = /[^\s,;"{}()[\]]+|[^]/y;

/** Longest map: one that is not closed must not take in the rest of a long file. */
const MAX_CHARACTERS = 1 << 24;

/** A form that has begun, and may go on for more lines. */
interface Open {
  readonly line: number;
  readonly column: number;
  readonly lines: string[];
  /** `#_` stands before it. */
  readonly isDiscarded: boolean;
  length: number;
  depth: number;
  inText: boolean;
}

/**
 * The maps of a text in EDN, from a line on, as they stand there: one after the other or in lists and vectors, several on a
 * line or one on several. Null after each line, so that a caller can pause.
 *
 * @throws {HistoryFault} for anything else
 */
export function* ednForms(text: TraceText, firstLine: number): Generator<Excerpt | null> {
  const forms = new Forms();
  for (let index = firstLine; index < text.lineCount; index += 1) {
    const line = text.line(index);
    let at = 0;
    do {
      at = forms.next(line, index + 1, at);
      if (forms.found !== null) yield forms.found;
    } while (at < line.length);
    yield null;
  }
  forms.end();
}

/** Takes one form after the other. */
class Forms {
  /** The map that {@link next} has come to the end of; null if it was something else. */
  found: Excerpt | null = null;
  private open: Open | null = null;
  private lists = 0;
  private discards = 0;

  /** Goes on from a place in a line; returns how far it has come. */
  next(line: string, number: number, from: number): number {
    this.found = null;
    if (this.open !== null) return this.goOn(this.open, line, from);
    const at = after(BETWEEN, line, from);
    const sign = line[at];
    if (sign === undefined) return at;
    const isDiscarded = this.discards > 0;
    if (sign === '{' || (isDiscarded && /^(["(\[]|#["{])/.test(line.slice(at, at + 2)))) {
      if (isDiscarded) this.discards -= 1;
      this.open = {
        line: number,
        column: at + 1,
        lines: [],
        isDiscarded,
        length: 0,
        depth: 0,
        inText: false,
      };
      return this.goOn(this.open, line, at);
    }
    if (line.startsWith('#_', at)) {
      this.discards += 1;
      return at + 2;
    }
    if (sign === '[' || sign === '(') this.lists += 1;
    else if ((sign === ']' || sign === ')') && this.lists > 0) this.lists -= 1;
    else {
      const end = after(TOKEN, line, at);
      const place = { line: number, column: at + 1 };
      if (!isDiscarded) throw new HistoryFault(place, cutShort(line.slice(at, end)), 'an operation in { }');
      this.discards -= 1;
      return end;
    }
    return at + 1;
  }

  /** The text has come to its end. */
  end(): void {
    if (this.open !== null) throw unclosed(this.open);
  }

  private goOn(open: Open, line: string, from: number): number {
    const end = endOf(open, line, from);
    open.lines.push(line.slice(from, end ?? line.length));
    if (end === null) return line.length;
    this.open = null;
    const { lines, column } = open;
    if (!open.isDiscarded) this.found = { text: lines.join('\n'), line: open.line, column };
    return end;
  }
}

/** Where the form ends on this line; null if it goes on. */
function endOf(open: Open, line: string, from: number): number | null {
  open.length += line.length - from;
  if (open.length > MAX_CHARACTERS && open.lines.length > 0) throw unclosed(open);
  for (let at = from; at < line.length; at += 1) {
    switch (line.charAt(at)) {
      case '\\':
        at += 1; // Behind it stands a character of a text, or one by itself: \{
        break;
      case '"':
        open.inText = !open.inText;
        if (!open.inText && open.depth === 0) return at + 1;
        break;
      case ';':
        if (!open.inText) return null;
        break;
      case '{':
      case '[':
      case '(':
        if (!open.inText) open.depth += 1;
        break;
      case '}':
      case ']':
      case ')':
        if (!open.inText) open.depth -= 1;
        if (!open.inText && open.depth === 0) return at + 1;
        break;
      default:
    }
  }
  return null;
}

function unclosed({ lines, ...place }: Open): HistoryFault {
  return new HistoryFault(place, cutShort(lines[0] ?? ''), 'a closing }');
}

function after(pattern: RegExp, line: string, at: number): number {
  pattern.lastIndex = at;
  pattern.test(line);
  return Math.max(at, pattern.lastIndex);
}
