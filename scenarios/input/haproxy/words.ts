import { quoted } from './diagnostics.ts';
import type { Diagnostics, Position } from './diagnostics.ts';

/** A word of a line, after its quotes, escapes and variables have been resolved. */
export interface Word extends Position {
  readonly text: string;
  /** An environment variable in the word that is not set. */
  readonly unset?: string;
}

/** The words of a line that is not empty. */
export type Statement = readonly [Word, ...Word[]];

/**
 * Matches the next part of a line: spaces, a comment, a text in single quotes, one in double quotes, an escape, or plain
 * characters. Only a quote without a partner matches none of them.
 */
const PART = /([ \t]+)|(#.*)|'([^']*)'|"((?:[^"\\]|\\.)*)"|(\\x[\da-f]{2}|\\.?|[^ \t#'"\\]+)/isy;

/** Matches an escape, or a variable with its optional default and `[*]`, between double quotes. */
const IN_DOUBLE_QUOTES = /\\x[\da-f]{2}|\\.|\$(\.?\w+)|\$\{(\.?\w+)(?:-([^}]*)|(\[\*\]))?\}/gis;

/** Separates the words into which `${NAME[*]}` expands. No word of a line that HAProxy reads contains it. */
const SEPARATOR = '\0';

const CONTROL_CHARACTERS: Readonly<Record<string, string>> = { n: '\n', r: '\r', t: '\t' };

/** Splits a line into words, as section 2.2 of HAProxy's manual describes. */
export function wordsOf(
  text: string,
  line: number,
  environment: ReadonlyMap<string, string>,
  diagnostics: Diagnostics,
): readonly Word[] {
  const words: Word[] = [];
  let isInWord = false;
  for (let at = 0; at < text.length; at = PART.lastIndex) {
    PART.lastIndex = at;
    const [part, spaces, comment, literal, weak, plain = ''] = PART.exec(text) ?? [];
    if (part === undefined) {
      diagnostics.error(
        { line, column: at + 1 },
        `the quote before ${quoted(text.slice(at + 1))} is not closed`,
      );
      return [];
    }
    if (comment !== undefined) {
      diagnostics.comment({ line, column: at + 1 }, comment);
      break;
    }
    if (spaces === undefined) {
      const start = (isInWord ? words.pop() : undefined) ?? { text: '', line, column: at + 1 };
      const more = weak === undefined ? { text: literal ?? unescaped(plain) } : expanded(weak, environment);
      words.push({ ...start, ...more, text: start.text + more.text });
    }
    isInWord = spaces === undefined;
  }
  return words.flatMap((word) => word.text.split(SEPARATOR).map((each) => ({ ...word, text: each })));
}

/** Resolves a text that is one escape. HAProxy keeps the backslash of an unknown one. */
function unescaped(text: string): string {
  if (/^\\x[\da-f]{2}$/i.test(text)) return String.fromCodePoint(Number.parseInt(text.slice(2), 16));
  if (/^\\[ \t#\\'"$]$/.test(text)) return text.slice(1);
  return /^\\[nrt]$/.test(text) ? (CONTROL_CHARACTERS[text.slice(1)] ?? text) : text;
}

function expanded(weak: string, environment: ReadonlyMap<string, string>): Pick<Word, 'text' | 'unset'> {
  const unset: string[] = [];
  const resolve = (
    match: string,
    bare?: string,
    braced?: string,
    fallback?: string,
    list?: string,
  ): string => {
    const name = bare ?? braced;
    if (name === undefined) return unescaped(match);
    const value = environment.get(name) ?? fallback;
    if (value === undefined) unset.push(name);
    return list === undefined ? (value ?? '') : (value ?? '').trim().split(/\s+/).join(SEPARATOR);
  };
  const text = weak.replaceAll(IN_DOUBLE_QUOTES, resolve);
  return unset[0] === undefined ? { text } : { text, unset: unset[0] };
}

/** Returns the first words of a statement as one text, such as `timeout check`. */
export function leadingWords(statement: readonly Word[], count: number): string {
  return statement
    .slice(0, count)
    .map(({ text }) => text)
    .join(' ');
}
