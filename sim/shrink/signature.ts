import type { Violation } from '../property/violation.ts';

/**
 * What a violation has in common with others of the same kind: the property, the kind of node that it happened to
 * (`ctrl` for `ctrl3`: nodes of one kind are numbered) and the words of the message, without names, numbers and lists,
 * which change from run to run. Two runs fail in the same way if their signatures are equal.
 */
export function signatureOf({
  property,
  node,
  message,
  evidence,
  pattern,
}: Pick<Violation, 'property' | 'node' | 'message' | 'evidence' | 'pattern'>): string {
  // It does not matter which of the clients has had the last response, or which of two nodes the message names first.
  const kind = evidence === undefined && pattern === undefined ? kindOfNode(node) : 'all';
  return [property, kind, shapeOf(pattern ?? message)].join(' | ');
}

/**
 * The violation with its cause in its message. What is smaller has to fail for the same reason: a property such as "the
 * cluster recovers" is violated by many, and some of them need less than others.
 */
export function withCause<V extends Pick<Violation, 'message' | 'cause' | 'pattern'>>(violation: V): V {
  const { message, cause, pattern } = violation;
  if (cause === undefined) return violation;
  const named = { ...violation, message: `${message} ${cause}` };
  return pattern === undefined ? named : { ...named, pattern: `${pattern} ${cause}` };
}

function kindOfNode(node: string | null): string {
  return node === null ? 'all' : node.replace(/\d+$/, '');
}

/** An identifier that is drawn anew in each run, such as a UUID: letters follow its digits, unlike in `client12`. */
const DRAWN = /\b(?=[a-z]*\d+[a-z])[\da-z]{6,}(?:-[\da-z]{4,})*\b/gi;

/** The same in hexadecimal digits, of which the last ones can all be below ten. */
const HEX = /\b(?=[a-f]*\d)[\da-f]{8,}\b/gi;

/** The names of a day and of a month beside a number. */
const DAY = /\b(?:Mon|Tues?|Wed(?:nes)?|Thu(?:rs)?|Fri|Sat(?:ur)?|Sun)(?:day)?,? (?=#)/g;
const MONTHS =
  '(?:Jan(?:uary)?|Feb(?:ruary)?|Mar(?:ch)?|Apr(?:il)?|May|June?|July?|Aug(?:ust)?|Sep(?:t|tember)?|Oct(?:ober)?|Nov(?:ember)?|Dec(?:ember)?)';
const MONTH = new RegExp(`(?<=# )${MONTHS}\\b|\\b${MONTHS}(?= #)`, 'g');

/** Words and identifiers, with what can hold them together. */
const TOKEN = /[\w-]{10,}/g;

/** The words of a name such as `isUpToDate`, and numbers. */
const WORD = /[A-Z]?[a-z]+|[A-Z]+|\d+/g;

/** So many characters have the words of a name on average, at the least, and those of a long one. */
const MIN_VALUE = 2.4;
const MIN_OF_LONG = 3;
const LONG = 16;

/** An identifier of random characters, such as one of nanoid, looks like a name of very short words. */
function withoutRandom(token: string): string {
  const words = token.match(WORD) ?? [];
  const shortest = token.length < LONG ? MIN_VALUE : MIN_OF_LONG;
  return words.join('').length <= shortest * words.length ? '#' : token;
}

/** What `JSON.parse` says depends on where a text is cut off. */
const NO_JSON = new RegExp(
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

/** The message with every number and every drawn identifier as `#`, every duration alike, and every list as short as one of one item. */
function shapeOf(message: string): string {
  return message
    .replace(NO_JSON, 'no JSON')
    .replace(TOKEN, withoutRandom)
    .replace(DRAWN, '#')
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
