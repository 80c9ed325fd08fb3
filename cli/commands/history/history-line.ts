import { nearestWord } from '../../../sim/format/yaml/nearest-word.ts';
import { lookAlikeIn } from '../../../sim/index.ts';
import type { Excerpt, Place } from './history-fault.ts';
import { HistoryFault, placeIn, placeOfContent } from './history-fault.ts';

/** How a format writes the name of a field, and finds the value behind it. */
export interface Notation {
  name(field: string): string;
  before(field: string): RegExp;
}

/** One event of a history, which is a line in most formats. Its fields are checked as they are taken. */
export class HistoryLine {
  private readonly fields: Readonly<Record<string, unknown>>;
  private readonly source: Excerpt;
  private readonly notation: Notation;

  constructor(fields: Readonly<Record<string, unknown>>, source: Excerpt, notation: Notation) {
    this.fields = fields;
    this.source = source;
    this.notation = notation;
  }

  /** The line that it begins on, counted from 1. */
  get number(): number {
    return this.source.line;
  }

  /** Whether the field is there. */
  has(name: string): boolean {
    return Object.hasOwn(this.fields, name);
  }

  /** The field as it is; undefined if it is not there. */
  field(name: string): unknown {
    return this.fields[name];
  }

  /** One of these words. `hintOf`: what is to be said of another one, if anything. */
  word<Word extends string>(
    name: string,
    words: readonly Word[],
    hintOf?: (value: unknown) => string | undefined,
  ): Word {
    const value = this.fields[name];
    const known = words.find((word) => word === value);
    if (known !== undefined) return known;
    const nearest = typeof value === 'string' ? nearestWord(value, words) : null;
    const hint = hintOf?.(value) ?? (nearest === null ? '' : `; did you mean ${nearest}?`);
    throw this.fault(name, words.map((word) => `"${word}"`).join(', '), hint);
  }

  /**
   * Refuses a number, or a list with one, that is too large to be distinguished from its neighbours: a read of one
   * would pass for a read of the other.
   */
  exact(name: string): void {
    const value = this.fields[name];
    if (!(Array.isArray(value) ? value.flat(2).some(isRounded) : isRounded(value))) return;
    const at = this.indexOf(name) ?? 0;
    const [asWritten = shown(value)] = /^(?:\[[^\]]*\]|[^,}\s]+)/.exec(this.source.text.slice(at)) ?? [];
    const expected = `${this.notation.name(name)} to have numbers from −(2^53−1) to 2^53−1, or strings`;
    throw new HistoryFault(this.placeOf(name), cutShort(asWritten), expected);
  }

  /** Refuses a field for what it is. */
  fault(name: string, expected: string, hint = ''): HistoryFault {
    const isThere = this.has(name);
    const found = isThere ? shown(this.fields[name]) : 'no such field';
    const why = isThere ? hint : `${hint}${this.lookAlike()}`;
    return new HistoryFault(this.placeOf(name), found, `${this.notation.name(name)} to be ${expected}`, why);
  }

  /** Where the value of a field stands; where the event begins if there is none. */
  placeOf(name: string): Place {
    const at = this.indexOf(name);
    return at === null ? placeOfContent(this.source) : placeIn(this.source, at);
  }

  /** What looks like a blank or a quotation mark and is none, so that a field is not found; empty if nothing does. */
  private lookAlike(): string {
    const found = lookAlikeIn(this.source.text);
    if (found === null) return '';
    const { line, column } = placeIn(this.source, found.offset);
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

/** Longest text of a value in a message. */
const MAX_SHOWN = 40;

/** A value as it stands in the file, cut short. */
export function shown(value: unknown): string {
  return cutShort(JSON.stringify(upTo(MAX_SHOWN, value)));
}

/** A text of the file, cut short. */
export function cutShort(text: string): string {
  return text.length <= MAX_SHOWN ? text : `${text.slice(0, MAX_SHOWN)}…`;
}

/** A value without what is nested deeper than `levels`: each level takes a character or more. */
function upTo(levels: number, value: unknown): unknown {
  if (typeof value !== 'object' || value === null) return value;
  if (levels === 0) return null;
  if (Array.isArray(value)) return value.map((item) => upTo(levels - 1, item));
  return Object.fromEntries(Object.entries(value).map(([name, field]) => [name, upTo(levels - 1, field)]));
}
