import type { TraceText } from '../../../sim/index.ts';
import type { Excerpt } from './history-syntax-error.ts';
import { HistorySyntaxError } from './history-syntax-error.ts';
import { truncateForMessage } from './history-line.ts';

/** Matches what may be skipped between maps: white space, commas, comments, and the tags of records. */
const BETWEEN = /(?:[\s,]+|;[^]*|#(?![_"{([])[^\s,;"{}()[\]]*)*/y;

/** Matches any other token, up to the next white space or bracket. */
const TOKEN = /[^\s,;"{}()[\]]+|[^]/y;

/** The maximum length of a map, so that an unclosed one does not swallow the rest of a long file. */
const MAX_CHARACTERS = 1 << 24;

/** An EDN form that has begun, and may continue on later lines. */
interface OpenForm {
  readonly line: number;
  readonly column: number;
  readonly lines: string[];
  /** Whether the form follows the discard marker `#_`. */
  readonly isDiscarded: boolean;
  length: number;
  /** The number of open brackets of any kind. */
  depth: number;
  /** Whether the scan is inside a string. */
  inText: boolean;
}

/**
 * Yields the source text of each map in an EDN file, from a given line on. Maps may be inside lists and
 * vectors, share a line or span several. It also yields null after each line, so that the caller can pause.
 *
 * @throws {HistorySyntaxError} for anything that is not a map
 */
export function* ednForms(text: TraceText, firstLine: number): Generator<Excerpt | null> {
  const forms = new FormScanner();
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

/** Splits EDN text into top-level forms, line by line. */
class FormScanner {
  /** The map that the last call of {@link next} completed, or null if it completed none. */
  found: Excerpt | null = null;
  private open: OpenForm | null = null;
  /** The number of open lists and vectors around the maps. */
  private lists = 0;
  /** The number of `#_` markers whose forms have not begun yet. */
  private discards = 0;

  /** Scans a line from the index `from`, and returns the index at which it stopped. */
  next(line: string, number: number, from: number): number {
    this.found = null;
    if (this.open !== null) return this.continueForm(this.open, line, from);
    const at = skipPattern(BETWEEN, line, from);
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
      return this.continueForm(this.open, line, at);
    }
    if (line.startsWith('#_', at)) {
      this.discards += 1;
      return at + 2;
    }
    if (sign === '[' || sign === '(') this.lists += 1;
    else if ((sign === ']' || sign === ')') && this.lists > 0) this.lists -= 1;
    else {
      const end = skipPattern(TOKEN, line, at);
      const place = { line: number, column: at + 1 };
      if (!isDiscarded)
        throw new HistorySyntaxError(place, truncateForMessage(line.slice(at, end)), 'an operation in { }');
      this.discards -= 1;
      return end;
    }
    return at + 1;
  }

  /** Checks that no form is still open at the end of the text. */
  end(): void {
    if (this.open !== null) throw unclosedError(this.open);
  }

  private continueForm(open: OpenForm, line: string, from: number): number {
    const end = endOf(open, line, from);
    open.lines.push(line.slice(from, end ?? line.length));
    if (end === null) return line.length;
    this.open = null;
    const { lines, column } = open;
    if (!open.isDiscarded) this.found = { text: lines.join('\n'), line: open.line, column };
    return end;
  }
}

/** Returns the index at which the open form ends on this line, or null if it continues. */
function endOf(open: OpenForm, line: string, from: number): number | null {
  open.length += line.length - from;
  if (open.length > MAX_CHARACTERS && open.lines.length > 0) throw unclosedError(open);
  for (let at = from; at < line.length; at += 1) {
    switch (line.charAt(at)) {
      case '\\':
        at += 1; // Skip the escaped character, in a string or in a character literal such as \{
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

function unclosedError({ lines, ...place }: OpenForm): HistorySyntaxError {
  return new HistorySyntaxError(place, truncateForMessage(lines[0] ?? ''), 'a closing }');
}

function skipPattern(pattern: RegExp, line: string, at: number): number {
  pattern.lastIndex = at;
  pattern.test(line);
  return Math.max(at, pattern.lastIndex);
}
