import { closestMatch } from '../../../sim/primitives/values/closest-match.ts';
import { lookAlikeIn } from '../../../sim/runs/trace/look-alikes.ts';
import type { Excerpt, TextPosition } from './history-syntax-error.ts';
import { HistorySyntaxError, positionIn, positionOfContent } from './history-syntax-error.ts';

/**
 * The syntax of field names in a history format: how to print one, and how to find its value in the source.
 */
export interface Notation {
  name(field: string): string;
  before(field: string): RegExp;
}

/** One event of a history, which is one line in most formats. Its fields are validated as they are read. */
export class HistoryLine {
  private readonly fields: Readonly<Record<string, unknown>>;
  private readonly source: Excerpt;
  private readonly notation: Notation;

  constructor(fields: Readonly<Record<string, unknown>>, source: Excerpt, notation: Notation) {
    this.fields = fields;
    this.source = source;
    this.notation = notation;
  }

  /** The number of the line on which the event begins, counted from 1. */
  get number(): number {
    return this.source.line;
  }

  /** Whether the event has this field. */
  has(name: string): boolean {
    return Object.hasOwn(this.fields, name);
  }

  /** Returns a field's raw value, or undefined if it is missing. */
  field(name: string): unknown {
    return this.fields[name];
  }

  /**
   * Returns a field's value, which must be one of `choices`. `hintOf` may give a hint for any other value.
   */
  oneOf<Choice extends string>(
    name: string,
    choices: readonly Choice[],
    hintOf?: (value: unknown) => string | undefined,
  ): Choice {
    const value = this.fields[name];
    const known = choices.find((choice) => choice === value);
    if (known !== undefined) return known;
    const nearest = typeof value === 'string' ? closestMatch(value, choices) : null;
    const hint = hintOf?.(value) ?? (nearest === null ? '' : `; did you mean ${nearest}?`);
    throw this.fieldError(name, choices.map((choice) => `"${choice}"`).join(', '), hint);
  }

  /**
   * Rejects a field with a number beyond 2^53−1, even inside a list. Rounding could make a read of one value
   * pass for a read of another.
   */
  expectSafeNumbers(name: string): void {
    const value = this.fields[name];
    if (!(Array.isArray(value) ? value.flat(2).some(isRounded) : isRounded(value))) return;
    const at = this.indexOf(name) ?? 0;
    const [asWritten = formatValue(value)] =
      /^(?:\[[^\]]*\]|[^,}\s]+)/.exec(this.source.text.slice(at)) ?? [];
    const expected = `${this.notation.name(name)} to have numbers from −(2^53−1) to 2^53−1, or strings`;
    throw new HistorySyntaxError(this.positionOf(name), truncateForMessage(asWritten), expected);
  }

  /** Returns the error for a field that does not have the expected value. */
  fieldError(name: string, expected: string, hint = ''): HistorySyntaxError {
    const isThere = this.has(name);
    const found = isThere ? formatValue(this.fields[name]) : 'no such field';
    const why = isThere ? hint : `${hint}${this.lookAlike()}`;
    return new HistorySyntaxError(
      this.positionOf(name),
      found,
      `${this.notation.name(name)} to be ${expected}`,
      why,
    );
  }

  /** Returns the position of a field's value, or of the event if the field is missing. */
  positionOf(name: string): TextPosition {
    const at = this.indexOf(name);
    return at === null ? positionOfContent(this.source) : positionIn(this.source, at);
  }

  /**
   * Describes a character that looks like a space or a quotation mark but is not, which can hide a field.
   * Returns an empty string if there is none.
   */
  private lookAlike(): string {
    const found = lookAlikeIn(this.source.text);
    if (found === null) return '';
    const { line, column } = positionIn(this.source, found.offset);
    return ` (${line}:${column} is ${found.name}: write ${found.plain})`;
  }

  private indexOf(name: string): number | null {
    const match = this.notation.before(name).exec(this.source.text);
    return match === null ? null : match.index + match[0].length;
  }
}

function isRounded(value: unknown): boolean {
  return typeof value === 'number' && Math.abs(value) > Number.MAX_SAFE_INTEGER;
}

/** The maximum length of a value in a message. */
const MAX_SHOWN = 40;

/** Formats a value as JSON for a message, truncated if it is long. */
export function formatValue(value: unknown): string {
  return truncateForMessage(JSON.stringify(limitDepth(MAX_SHOWN, value)));
}

/** Truncates a piece of the file for a message. */
export function truncateForMessage(text: string): string {
  return text.length <= MAX_SHOWN ? text : `${text.slice(0, MAX_SHOWN)}…`;
}

/**
 * Removes everything that is nested deeper than `levels`. Each level takes at least one character, so deeper
 * parts would be truncated anyway.
 */
function limitDepth(levels: number, value: unknown): unknown {
  if (typeof value !== 'object' || value === null) return value;
  if (levels === 0) return null;
  if (Array.isArray(value)) return value.map((item) => limitDepth(levels - 1, item));
  return Object.fromEntries(
    Object.entries(value).map(([name, field]) => [name, limitDepth(levels - 1, field)]),
  );
}
