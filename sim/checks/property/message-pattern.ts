import { traceLine } from '../../primitives/values/trace-line.ts';
import { extractTemplates } from './string-templates.ts';
import type { StringTemplate } from './string-templates.ts';

/** The placeholder for a run-specific name or value in a pattern. */
const ANY = 'any1';

/** Matches one token of a message, such as `o1`, `ann-3` or `/orders/7`. */
const WORD = /[\p{L}\p{N}_.:@/-]*[\p{L}\p{N}_]/gu;

/** Matches consecutive placeholders, as in a list. */
const VALUES = new RegExp(`${ANY}(?:[^\\p{L}\\p{N}]+(?:(?:and|or) )?${ANY})+`, 'gu');

/**
 * Returns a message without its run-specific names and values, so that failures can be grouped: `key a was
 * charged twice` and `key b was charged twice` have the same pattern.
 *
 * If a string template in the invariant's source can produce the message, that template is the pattern. The
 * message, or a value in it, may also come from a template in `programs`, the sources of the running
 * programs. Otherwise, words such as `Ann Smith` count as a value if they occur in the run's data but in no
 * template.
 */
export function patternOf(
  message: string,
  invariant: (...given: never[]) => unknown,
  data: unknown,
  programs: readonly string[] = [],
): string {
  const templates = extractTemplates(invariant.toString());
  const classifier = new MessageClassifier(templates, programs.flatMap(templatesOfProgram), data);
  const match = matchTemplate(templates, message);
  return match === null
    ? (classifier.ofProgram(message) ?? classifier.byData(message))
    : fillTemplate(match, (value) => classifier.ofProgram(value) ?? ANY);
}

/**
 * Caches the templates of each source, because long sources are slow to scan and every failure of a campaign
 * needs them.
 */
const TEMPLATE_CACHE = new Map<string, readonly StringTemplate[]>();

function templatesOfProgram(source: string): readonly StringTemplate[] {
  const templates = TEMPLATE_CACHE.get(source) ?? extractTemplates(source).filter(hasWords);
  TEMPLATE_CACHE.set(source, templates);
  return templates;
}

/** Whether a template has literal words. One without, such as `a${id}`, would match too many messages. */
function hasWords(parts: StringTemplate): boolean {
  return /\p{L}\s|\s\p{L}/u.test(parts.join('#'));
}

/** Distinguishes the literal words of a message from its run-specific values. */
class MessageClassifier {
  /** The string templates in the programs' sources. */
  private readonly programTemplates: readonly StringTemplate[];
  /** The words that occur in the programs' templates. */
  private readonly programWords: ReadonlySet<string>;
  private readonly literalWords: ReadonlySet<string>;
  private readonly values: string;

  constructor(own: readonly StringTemplate[], programTemplates: readonly StringTemplate[], data: unknown) {
    this.values = traceLine({ data });
    // A string literal that also occurs in the data is a value, such as a multi-word name.
    this.programTemplates = programTemplates.filter(
      (parts) => parts.length > 1 || !this.values.includes(JSON.stringify(parts[0])),
    );
    this.programWords = new Set(this.programTemplates.flat().join(' ').match(WORD));
    this.literalWords = new Set([...this.programWords, ...(own.flat().join(' ').match(WORD) ?? [])]);
  }

  /** Returns the pattern of a text that a program built, or null if no program did. */
  ofProgram(text: string): string | null {
    if (!/\s/.test(text) || isJson(text)) return null;
    const match = matchTemplate(this.programTemplates, text);
    if (match !== null) return fillTemplate(match, (value) => this.ofProgram(value) ?? ANY);
    return (text.match(WORD) ?? []).some((word) => this.programWords.has(word)) ? this.byData(text) : null;
  }

  /** Returns the text with a placeholder for each value that occurs in the run's data. */
  byData(text: string): string {
    const words = [...text.matchAll(WORD)];
    const elsewhere =
      this.programWords.size === 0 ? '' : this.values.replaceAll(JSON.stringify(text).slice(1, -1), '');
    const isValue = (some: readonly RegExpExecArray[]): boolean =>
      // If the whole message is a value of the data, keep its words: they describe the failure.
      some.length < words.length &&
      some.some(([word]) => !this.literalWords.has(word)) &&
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

/**
 * Whether a word, or a part of it such as the name in `/home/ann`, occurs as a separate word in the
 * serialized values.
 */
function hasPart(values: string, word: string): boolean {
  return (word.match(/\p{L}+/gu) ?? []).some((part) =>
    new RegExp(`(?<!\\p{L})${part}(?!\\p{L})`, 'u').test(values),
  );
}

/** The maximum number of words in one value, such as a name. */
const MAX_WORDS = 6;

/** Returns the part of a message from the first of the given words to the last. */
function textOf(words: readonly RegExpExecArray[], message: string): string {
  const last = words.at(-1);
  return last === undefined ? '' : message.slice(words[0]?.index, last.index + last[0].length);
}

/**
 * Returns the pattern of a thrown error's message, or undefined if no template in `source`, the file that
 * created the error, matches. Only single-word values are replaced. A longer value is usually the message of
 * an underlying error, which distinguishes failures.
 */
export function patternOfError(message: string, source: string): string | undefined {
  const match = matchTemplate(extractTemplates(source), message);
  return match === null ? undefined : fillTemplate(match, (value) => (/\s/.test(value) ? value : ANY));
}

/** A template that matches a message, with the values that fill its gaps. */
interface TemplateMatch {
  readonly parts: StringTemplate;
  readonly values: readonly string[];
}

/** Fills a matched template, replacing each value with the result of `replace`. */
function fillTemplate(
  { parts: [first = '', ...rest], values }: TemplateMatch,
  replace: (value: string) => string,
): string {
  return rest.reduce((text, part, index) => `${text}${replace(values[index] ?? '')}${part}`, first);
}

/** Returns the matching template with the most literal characters, or null if none matches the message. */
function matchTemplate(templates: readonly StringTemplate[], message: string): TemplateMatch | null {
  const [longest = null] = templates
    .flatMap((parts) => {
      const values = /[\p{L}\p{N}]/u.test(parts.join('')) ? valuesIn(parts, message) : null;
      return values === null ? [] : [{ parts, values }];
    })
    .sort((a, b) => b.parts.join('').length - a.parts.join('').length);
  return longest;
}

/**
 * Returns the values between a template's literal parts in a message, or null if the message does not match
 * the template.
 */
function valuesIn(parts: StringTemplate, message: string): readonly string[] | null {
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
