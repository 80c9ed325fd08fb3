import { parseEDNString } from 'edn-data';
import type { TraceText } from '../../../sim/index.ts';
import type { Excerpt } from './history-syntax-error.ts';
import { HistorySyntaxError } from './history-syntax-error.ts';
import type { Notation } from './history-line.ts';
import { HistoryLine, truncateForMessage } from './history-line.ts';
import { ednForms } from './edn-forms.ts';
import { expectShallow } from './nesting.ts';

const EDN_NOTATION: Notation = {
  name: (field) => `:${field}`,
  before: (field) => new RegExp(`:${field}[\\s,]+`),
};

/** The fields whose keyword values are read as plain strings, as in `:type :ok`. */
const KEYWORD_FIELDS = ['process', 'type', 'f'];

/**
 * Yields the operations of an EDN history from a given line on, such as `{:type :invoke, :f :read, …}`. It
 * also yields null after each line.
 */
export function* ednOperations(text: TraceText, firstLine: number): Generator<HistoryLine | null> {
  for (const form of ednForms(text, firstLine)) yield form === null ? null : operationIn(form);
}

/** Parses the value that follows an operation's name in a log line, ignoring any error after it. */
export function ednValue(text: string): unknown {
  return plain(valuesIn(text)?.[0] ?? null);
}

function operationIn(form: Excerpt): HistoryLine {
  expectShallow(form);
  const [value] = valuesIn(form.text) ?? [];
  if (typeof value !== 'object' || value === null || !('map' in value)) {
    const expected = 'an operation, such as {:process 0, :type :invoke, :f :read, :value nil}';
    throw new HistorySyntaxError(form, truncateForMessage(form.text), expected);
  }
  const fields: Record<string, unknown> = {};
  for (const [key, field] of value.map as readonly (readonly [unknown, unknown])[]) {
    const name = keywordOf(key);
    if (name !== null)
      fields[name] = KEYWORD_FIELDS.includes(name) ? (keywordOf(field) ?? field) : plain(field);
  }
  return new HistoryLine(fields, form, EDN_NOTATION);
}

/**
 * A sentinel that is appended to the text, because the parser silently drops whatever follows an unbalanced
 * bracket.
 */
const END = 'lockstep/end';

/** Matches the tokens that the parser misreads, and also strings and comments, which must stay unchanged. */
const MISREAD_TOKENS = /"(?:[^"\\]|\\[^])*"|;.*|(\\[{}()[\]",;\\])|(##(?:NaN|-?Inf))/g;

/**
 * Rewrites the tokens that the parser misreads: a character such as `\}` becomes a Unicode escape, and
 * `##NaN` or `##Inf` becomes a string.
 */
function escapeForParser(text: string): string {
  return text.replace(MISREAD_TOKENS, (all, character?: string, number?: string) => {
    if (character !== undefined) return `\\u00${character.charCodeAt(1).toString(16)}`;
    return number === undefined ? all : JSON.stringify(number);
  });
}

/** Parses a sequence of EDN values, or returns null if the text is not valid EDN. */
function valuesIn(text: string): readonly unknown[] | null {
  try {
    const values = parseEDNString(`[${escapeForParser(text)}\n:${END}]`, {
      listAs: 'array',
      charAs: 'string',
      symbolAs: 'string',
    });
    return Array.isArray(values) && keywordOf(values.at(-1)) === END ? values.slice(0, -1) : null;
  } catch {
    return null; // The parser throws arbitrary errors for invalid text.
  }
}

function keywordOf(value: unknown): string | null {
  return typeof value === 'object' && value !== null && 'key' in value ? String(value.key) : null;
}

/** Converts an EDN value to a plain one. Keywords keep their colon, so that `:a` and `"a"` stay different. */
function plain(value: unknown): unknown {
  if (typeof value === 'bigint') return Number(value);
  if (Array.isArray(value)) return value.map(plain);
  const keyword = keywordOf(value);
  return keyword === null ? value : `:${keyword}`;
}
