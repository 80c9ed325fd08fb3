import { traceLine } from '../values/trace-line.ts';
import { textsIn } from './code-texts.ts';
import type { CodeText } from './code-texts.ts';

/** Stands for a name or a value of a run. */
const ANY = 'any1';

/** A word as messages have it: `o1`, `ann-3`, `/orders/7`. */
const WORD = /[\p{L}\p{N}_.:@/-]*[\p{L}\p{N}_]/gu;

/** Names and values in a row, as in a list. */
const VALUES = new RegExp(`${ANY}(?:[^\\p{L}\\p{N}]+(?:(?:and|or) )?${ANY})+`, 'gu');

/**
 * A message without names and values of its run, by which failures are counted as one: `key a was charged twice` and `key b was
 * charged twice` are the same. Where the invariant has a text from which the message can be made, that is the pattern. The message, or
 * a value in it, may also be one that a program has made: `programs` has the code of those that run. Otherwise words are taken for a
 * value if the data of the run has them, as in `Ann Smith`, and the texts of the code do not.
 */
export function patternOf(
  message: string,
  invariant: (...given: never[]) => unknown,
  data: unknown,
  programs: readonly string[] = [],
): string {
  const texts = textsIn(invariant.toString());
  const wording = new Wording(texts, programs.flatMap(textsOfProgram), data);
  const made = madeFrom(texts, message);
  return made === null
    ? (wording.ofProgram(message) ?? wording.byData(message))
    : joined(made, (value) => wording.ofProgram(value) ?? ANY);
}

/** Long sources take time, and each failure of a campaign asks for the same. */
const READ = new Map<string, readonly CodeText[]>();

function textsOfProgram(source: string): readonly CodeText[] {
  const texts = READ.get(source) ?? textsIn(source).filter(hasWords);
  READ.set(source, texts);
  return texts;
}

/** Whether a text has words of its own: `a${id}` could make too much. */
function hasWords(parts: CodeText): boolean {
  return /\p{L}\s|\s\p{L}/u.test(parts.join('#'));
}

/** Tells the words of a message from its values. */
class Wording {
  /** Texts of the programs. */
  private readonly theirs: readonly CodeText[];
  /** The words of theirs. */
  private readonly known: ReadonlySet<string>;
  private readonly fixed: ReadonlySet<string>;
  private readonly values: string;

  constructor(own: readonly CodeText[], theirs: readonly CodeText[], data: unknown) {
    this.values = traceLine({ data });
    // Names of several words may stand in the code, too.
    this.theirs = theirs.filter(
      (parts) => parts.length > 1 || !this.values.includes(JSON.stringify(parts[0])),
    );
    this.known = new Set(this.theirs.flat().join(' ').match(WORD));
    this.fixed = new Set([...this.known, ...(own.flat().join(' ').match(WORD) ?? [])]);
  }

  /** The pattern of a text that a program has made; null if none has. */
  ofProgram(text: string): string | null {
    if (!/\s/.test(text) || isJson(text)) return null;
    const made = madeFrom(this.theirs, text);
    if (made !== null) return joined(made, (value) => this.ofProgram(value) ?? ANY);
    return (text.match(WORD) ?? []).some((word) => this.known.has(word)) ? this.byData(text) : null;
  }

  /** The text without what the data has. */
  byData(text: string): string {
    const words = [...text.matchAll(WORD)];
    const elsewhere =
      this.known.size === 0 ? '' : this.values.replaceAll(JSON.stringify(text).slice(1, -1), '');
    const isValue = (some: readonly RegExpExecArray[]): boolean =>
      // A message that is a value as a whole says by its words what is wrong.
      some.length < words.length &&
      some.some(([word]) => !this.fixed.has(word)) &&
      (this.values.includes(JSON.stringify(textOf(some, text))) ||
        (some.length === 1 && hasPart(elsewhere, some[0]?.[0] ?? '')));
    let pattern = '';
    let end = 0;
    for (let at = 0; at < words.length;) {
      let found = words.slice(at, at + MAX_WORDS);
      while (found.length > 1 && !isValue(found)) found = found.slice(0, -1);
      const part = textOf(found, text);
      const begin = found[0]?.index ?? end;
      pattern += text.slice(end, begin) + (isValue(found) ? ANY : part);
      end = begin + part.length;
      at += found.length;
    }
    return (pattern + text.slice(end)).replace(VALUES, ANY);
  }
}

function isJson(text: string): boolean {
  try {
    JSON.parse(text);
    return true;
  } catch {
    return false;
  }
}

/** Whether a word, or a part of it such as the name in `/home/ann`, stands in these values by itself. */
function hasPart(values: string, word: string): boolean {
  return (word.match(/\p{L}+/gu) ?? []).some((part) =>
    new RegExp(`(?<!\\p{L})${part}(?!\\p{L})`, 'u').test(values),
  );
}

/** So many words has a value at the most, such as a name. */
const MAX_WORDS = 6;

/** The part of a message from the first of these words to the last. */
function textOf(words: readonly RegExpExecArray[], message: string): string {
  const last = words.at(-1);
  return last === undefined ? '' : message.slice(words[0]?.index, last.index + last[0].length);
}

/**
 * The same for the message of an error that was thrown. `source`: the file in which it was made. Its values are single words there; what
 * has more of them is mostly the message of the error behind it, which tells one failure from another.
 */
export function patternOfError(message: string, source: string): string | undefined {
  const made = madeFrom(textsIn(source), message);
  return made === null ? undefined : joined(made, (value) => (/\s/.test(value) ? value : ANY));
}

/** A text from which a message can be made, and the values that it has there. */
interface Made {
  readonly parts: CodeText;
  readonly values: readonly string[];
}

/** The text, with something in the place of each value. */
function joined(
  { parts: [first = '', ...rest], values }: Made,
  inPlaceOf: (value: string) => string,
): string {
  return rest.reduce((text, part, index) => `${text}${inPlaceOf(values[index] ?? '')}${part}`, first);
}

/** The text with the most fixed letters; null: none can make the message. */
function madeFrom(texts: readonly CodeText[], message: string): Made | null {
  const [longest = null] = texts
    .flatMap((parts) => {
      const values = /[\p{L}\p{N}]/u.test(parts.join('')) ? valuesIn(parts, message) : null;
      return values === null ? [] : [{ parts, values }];
    })
    .sort((a, b) => b.parts.join('').length - a.parts.join('').length);
  return longest;
}

/** What is between these parts in a message that has them in this order, begins with the first, and ends with the last; null if not. */
function valuesIn(parts: CodeText, message: string): readonly string[] | null {
  const [first = '', ...rest] = parts;
  const last = rest.pop();
  if (last === undefined) return message === first ? [] : null;
  if (!message.startsWith(first) || !message.endsWith(last)) return null;
  const values: string[] = [];
  let at = first.length;
  for (const part of rest) {
    const found = message.indexOf(part, at);
    if (found === -1) return null;
    values.push(message.slice(at, found));
    at = found + part.length;
  }
  const end = message.length - last.length;
  return end < at ? null : [...values, message.slice(at, end)];
}
