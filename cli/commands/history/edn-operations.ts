import { parseEDNString } from 'edn-data';
import type { TraceText } from '../../../sim/index.ts';
import type { Excerpt } from './history-fault.ts';
import { HistoryFault } from './history-fault.ts';
import type { Notation } from './history-line.ts';
import { HistoryLine, cutShort } from './history-line.ts';
import { ednForms } from './edn-forms.ts';

const EDN_NOTATION: Notation = {
  name: (field) => `:${field}`,
  before: (field) => new RegExp(`:${field}[\\s,]+`),
};

/** Fields whose keywords are words: `:type :ok`. */
const WORDS = ['process', 'type', 'f'];

/** The operations of a text in EDN, from a line on: `{:type :invoke, :f :read, …}`. Null after a line that ends none. */
export function* ednOperations(text: TraceText, firstLine: number): Generator<HistoryLine | null> {
  for (const form of ednForms(text, firstLine)) yield form === null ? null : operationIn(form);
}

/** What the text of a log says behind the name of an operation: its value, and perhaps an error. */
export function ednValue(text: string): unknown {
  return plain(valuesIn(text)?.[0] ?? null);
}

function operationIn(form: Excerpt): HistoryLine {
  const [value] = valuesIn(form.text) ?? [];
  if (typeof value !== 'object' || value === null || !('map' in value)) {
    const expected = 'an operation, such as {:process 0, :type :invoke, :f :read, :value nil}';
    throw new HistoryFault(form, cutShort(form.text), expected);
  }
  const fields: Record<string, unknown> = {};
  for (const [key, field] of value.map as readonly (readonly [unknown, unknown])[]) {
    const name = keywordOf(key);
    if (name !== null) fields[name] = WORDS.includes(name) ? (keywordOf(field) ?? field) : plain(field);
  }
  return new HistoryLine(fields, form, EDN_NOTATION);
}

/** Stands behind the values of a text: the parser drops whatever follows a bracket too many, or lacks one. */
const END = 'lockstep/end';

/** Texts and comments, which stay as they are, and what the parser takes for something else. */
const MISTAKEN = /"(?:[^"\\]|\\[^])*"|;.*|(\\[{}()[\]",;\\])|(##(?:NaN|-?Inf))/g;

/** Names characters such as `\}` by their number, and has texts for the numbers that are none: `##NaN` is read as it was written. */
function asParsed(text: string): string {
  return text.replace(MISTAKEN, (all, character?: string, number?: string) => {
    if (character !== undefined) return `\\u00${character.charCodeAt(1).toString(16)}`;
    return number === undefined ? all : JSON.stringify(number);
  });
}

/** The values that stand in a text one after the other; null if it is no EDN. */
function valuesIn(text: string): readonly unknown[] | null {
  try {
    const values = parseEDNString(`[${asParsed(text)}\n:${END}]`, {
      listAs: 'array',
      charAs: 'string',
      symbolAs: 'string',
    });
    return Array.isArray(values) && keywordOf(values.at(-1)) === END ? values.slice(0, -1) : null;
  } catch {
    return null; // It throws whatever comes up where the text is none.
  }
}

function keywordOf(value: unknown): string | null {
  return typeof value === 'object' && value !== null && 'key' in value ? String(value.key) : null;
}

/** Keywords keep their colon, so that `:a` and `"a"` stay two values. */
function plain(value: unknown): unknown {
  if (typeof value === 'bigint') return Number(value);
  if (Array.isArray(value)) return value.map(plain);
  const keyword = keywordOf(value);
  return keyword === null ? value : `:${keyword}`;
}
