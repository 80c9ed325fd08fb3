import type { Violation } from './violation.ts';

/**
 * Returns a signature that is equal for violations of the same kind. It consists of the property, the kind of
 * node (`ctrl` for `ctrl3`), and the words of the message without the names, numbers and lists that vary
 * between runs. The violation of a run has more about its cause in its field `signature`, which is then returned.
 */
export function signatureOf({
  property,
  node,
  message,
  evidence,
  pattern,
  signature,
}: Pick<Violation, 'property' | 'node' | 'message' | 'evidence' | 'pattern' | 'signature'>): string {
  if (signature !== undefined) return signature;
  // With evidence or a pattern, the node is arbitrary: it is whichever client got the last response, or
  // whichever node the message names first.
  const kind = evidence === undefined && pattern === undefined ? kindOfNode(node) : 'all';
  return [property, kind, normalizeMessage(asText(pattern ?? message))].join(' | ');
}

/**
 * Returns the violation with its cause appended to its message, so that shrinking preserves the cause. A
 * property such as "the cluster recovers" can fail for many reasons, and the shrinker would otherwise drift
 * to the simplest.
 */
export function withCause<V extends Pick<Violation, 'message' | 'cause' | 'pattern'>>(violation: V): V {
  const { message, cause, pattern } = violation;
  if (cause === undefined) return violation;
  const named = { ...violation, message: `${message} ${cause}` };
  return pattern === undefined ? named : { ...named, pattern: `${pattern} ${cause}` };
}

/** A monitor in untyped JavaScript can report any value as its message. */
export function asText(value: unknown): string {
  return String(value);
}

function kindOfNode(node: string | null): string {
  return node === null ? 'all' : node.replace(/\d+$/, '');
}

/** Matches a random identifier such as a UUID, in which letters follow digits, unlike in `client12`. */
const RANDOM_ID = /\b(?=[a-z]*\d+[a-z])[\da-z]{6,}(?:-[\da-z]{4,})*\b/gi;

/** Matches a hexadecimal identifier, whose last characters may all be decimal digits. */
const HEX = /\b(?=[a-f]*\d)[\da-f]{8,}\b/gi;

/** Matches the name of a weekday next to a masked number. */
const DAY = /\b(?:Mon|Tues?|Wed(?:nes)?|Thu(?:rs)?|Fri|Sat(?:ur)?|Sun)(?:day)?,? (?=#)/g;
const MONTHS =
  '(?:Jan(?:uary)?|Feb(?:ruary)?|Mar(?:ch)?|Apr(?:il)?|May|June?|July?|Aug(?:ust)?|Sep(?:t|tember)?|Oct(?:ober)?|Nov(?:ember)?|Dec(?:ember)?)';
const MONTH = new RegExp(`(?<=# )${MONTHS}\\b|\\b${MONTHS}(?= #)`, 'g');

/** Matches a long word or identifier, including hyphens and underscores. */
const TOKEN = /[\w-]{10,}/g;

/** Matches the component words of a name such as `isUpToDate`, and numbers. */
const WORD = /[A-Z]?[a-z]+|[A-Z]+|\d+/g;

/**
 * A token counts as random if its component words average at most this many characters. Tokens of
 * `LONG_TOKEN` characters or more use the second limit.
 */
const RANDOM_WORD_LENGTH = 2.4;
const RANDOM_WORD_LENGTH_IF_LONG = 3;
const LONG_TOKEN = 16;

/** Masks a token that looks random, such as a nanoid. Such a token splits into very short words. */
function maskIfRandom(token: string): string {
  const words = token.match(WORD) ?? [];
  const shortest = token.length < LONG_TOKEN ? RANDOM_WORD_LENGTH : RANDOM_WORD_LENGTH_IF_LONG;
  return words.join('').length <= shortest * words.length ? '#' : token;
}

/** Matches the error messages of `JSON.parse`, which vary with the point at which a text was truncated. */
const JSON_ERROR = new RegExp(
  [
    'Unexpected (?:token|end|string|number|non-whitespace)',
    "Expected (?:property name|double-quoted|',' or|':' after)",
    'Unterminated (?:string|fractional)',
    'Bad (?:control|escaped|Unicode)',
    'No number after',
    'Exponent part',
    '"[^"]*" is not valid',
  ]
    .map((beginning) => `${beginning}.*?JSON(?: input| at position \\d+)?`)
    .join('|'),
  'g',
);

/**
 * Normalizes a message: numbers and random identifiers become `#`, all durations look alike, and every list
 * is collapsed to one item.
 */
export function normalizeMessage(message: string): string {
  return message
    .replace(JSON_ERROR, 'no JSON')
    .replace(TOKEN, maskIfRandom)
    .replace(RANDOM_ID, '#')
    .replace(HEX, '#')
    .replace(/(?<![\p{L}\p{N}_#-])-(?=\d)|(?<=\d)(?:st|nd|rd|th)\b/gu, '')
    .replace(/\d+(?:[.,]\d+)*/g, '#')
    .replace(MONTH, '#')
    .replace(DAY, '')
    .replace(/# ?(?:µs|ms|s|min|h)(?![\p{L}\d])/gu, '# s')
    .replace(/\{[^{}]*\}/g, '{…}')
    .replace(/\[[^[\]]*\]/g, '[…]')
    .replace(/([\p{L}@-]+#)(?:(?:,| and) \1)+/gu, '$1');
}
