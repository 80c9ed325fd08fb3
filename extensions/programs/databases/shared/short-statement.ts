import { withRunTimes } from '../../../../sim/format/text/run-times.ts';
import { MAX_TEXT_LENGTH } from '../../runtime/labels/short-text.ts';

/** The minimum length to which a statement is shortened. Anything shorter would be meaningless. */
const MIN_LENGTH = 30;

/**
 * Shortens statements to fit on one report line. An ellipsis marks each omission. The parts that distinguish statements are removed last: the
 * verb, the table and the condition.
 */
export function shortenStatements(statements: readonly string[]): string {
  const room = Math.floor((MAX_TEXT_LENGTH + 2) / statements.length) - 2;
  return statements.map((statement) => shortenStatement(statement, Math.max(room, MIN_LENGTH))).join('; ');
}

/**
 * Patterns for the parts of a statement that can be abbreviated, with their replacements. The least
 * informative part comes first.
 */
const ABBREVIATIONS: readonly (readonly [RegExp, string])[] = [
  [/\s+returning\s.*$/i, ' …'],
  [/(?<=\bselect\s+)(?![*\d])\S.*?(?=\s+from\s)/i, '…'],
  [/(?<=\binsert\s+into\s+[^\s(]+)\s*\([^()]*\)(?=\s*(?:values|select|overriding)\b)/i, ' (…)'],
  [/\s+order\s+by\s.*?(?=\s+(?:limit|offset|for)\s|$)/i, ' …'],
  [
    /(?<=\sjoin\s+\S+(?:\s+(?:as\s+)?(?!on\b)\w+)?)\s+on\s.*?(?=\s+(?:left|right|full|inner|cross|join|where|group|limit|for)\s|$)/gi,
    ' …',
  ],
  [/(?<=\sas\s+)\([^()]*\)/gi, '(…)'],
  [/(?<=\sset\s+[^,]+,\s*)\S.*?(?=\s+where\s)/i, '…'],
  [/(?<=\sset\s+)\S.*?(?=\s+where\s)/i, '…'],
];

function shortenStatement(statement: string, maxLength: number): string {
  const line = withRunTimes(statement).replace(/\s+/g, ' ').trim();
  if (line.length <= maxLength) return line;
  const hidden: string[] = [];
  let text = hideNested(unquoteIdentifiers(line), hidden);
  const whole = (): string => text.replace(INNER, (_all, at) => hidden[Number(at)] ?? '');
  for (const [pattern, replacement] of ABBREVIATIONS) {
    if (whole().length <= maxLength) break;
    text = text.replace(pattern, replacement);
  }
  const left = whole();
  if (left.length <= maxLength) return left;
  // The end of a condition is more informative than its middle.
  const end = Math.floor(maxLength / 3);
  return `${left.slice(0, maxLength - end - 1)}…${left.slice(-end).replace(/^\S* (?!…)/, ' ')}`;
}

const VALUE = /(?:'[^']*')+/;

/** Removes unnecessary quotes from identifiers, which some packages add to all of them. */
function unquoteIdentifiers(line: string): string {
  return line.replace(
    new RegExp(`${VALUE.source}|"([a-z_][a-z0-9_]*)"`, 'g'),
    (all, name?: string) => name ?? all,
  );
}

/**
 * Matches the placeholder that `hideNested` puts in place of a string literal or a parenthesized part of a
 * statement. The placeholder holds the index of the replaced text in a list.
 */
const INNER = /\u0001(\d+)\u0002/g;

/**
 * Replaces string literals and parenthesized parts with placeholders, so that they are not mistaken for the
 * statement's own clauses.
 */
function hideNested(line: string, hidden: string[]): string {
  const hide = (text: string): string => `\u0001${hidden.push(text) - 1}\u0002`;
  let text = '';
  let inner = '';
  let depth = 0;
  for (const [part] of line.matchAll(new RegExp(`${VALUE.source}|[^']`, 'gs'))) {
    if (part === ')' && depth === 1) {
      text += hide(inner);
      inner = '';
    }
    if (part === ')') depth -= 1;
    if (depth > 0) inner += part;
    else text += part.length > 1 ? hide(part) : part;
    if (part === '(') depth += 1;
  }
  return text + inner;
}
