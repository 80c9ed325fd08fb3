import { withRunTimes } from '../../../sim/format/text/run-times.ts';
import { MAX_TEXT_LENGTH } from '../../runtime/labels/short-text.ts';

/** Shorter than this, a statement says nothing. */
const MIN_LENGTH = 30;

/**
 * Statements in one line that a report shows whole. What tells one from another stays the longest: what it does, its table, and the
 * condition.
 */
export function shortStatements(statements: readonly string[]): string {
  const room = Math.floor((MAX_TEXT_LENGTH + 2) / statements.length) - 2;
  return statements.map((statement) => shortStatement(statement, Math.max(room, MIN_LENGTH))).join('; ');
}

/** What tells least is left out first: each pattern finds it, and what stands for it. */
const ABBREVIATIONS: readonly (readonly [RegExp, string])[] = [
  [/\s+returning\s.*$/i, ''],
  [/(?<=\bselect\s+)(?![*\d])\S.*?(?=\s+from\s)/i, '…'],
  [/(?<=\binsert\s+into\s+[^\s(]+)\s*\([^()]*\)(?=\s*(?:values|select|overriding)\b)/i, ''],
  [/\s+order\s+by\s.*?(?=\s+(?:limit|offset|for)\s|$)/i, ''],
  [
    /(?<=\sjoin\s+\S+(?:\s+(?:as\s+)?(?!on\b)\w+)?)\s+on\s.*?(?=\s+(?:left|right|full|inner|cross|join|where|group|limit|for)\s|$)/gi,
    '',
  ],
  [/(?<=\sset\s+)\S.*?(?=\s+where\s)/i, '…'],
  [/(?<=\sas\s+)\([^()]*\)/gi, '(…)'],
];

function shortStatement(statement: string, maxLength: number): string {
  const line = withRunTimes(statement).replace(/\s+/g, ' ').trim();
  if (line.length <= maxLength) return line;
  const hidden: string[] = [];
  let text = hideNested(unquoteIdentifiers(line), hidden);
  const whole = (): string => text.replace(INNER, (_all, at) => hidden[Number(at)] ?? '');
  for (const [pattern, instead] of ABBREVIATIONS) {
    if (whole().length <= maxLength) break;
    text = text.replace(pattern, instead);
  }
  const left = whole();
  if (left.length <= maxLength) return left;
  // The end of a condition tells more than its middle.
  const end = Math.floor(maxLength / 3);
  return `${left.slice(0, maxLength - end - 1)}…${left.slice(-end).replace(/^\S* /, ' ')}`;
}

const VALUE = /'(?:[^']|'')*'/;

/** Names without the quotes that they do not need, which some packages give to each. */
function unquoteIdentifiers(line: string): string {
  return line.replace(
    new RegExp(`${VALUE.source}|"([a-z_][a-z0-9_]*)"`, 'g'),
    (all, name?: string) => name ?? all,
  );
}

/** Stands for what is hidden, with its place in the list. */
const INNER = /\u0001(\d+)\u0002/g;

/** The statement without values and what is in parentheses: neither is a part of its own clauses. */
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
