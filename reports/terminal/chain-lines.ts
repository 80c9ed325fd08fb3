import { weightOf } from '../failure/chain-steps.ts';
import type { ChainStep } from '../failure/chain-steps.ts';
import { codeLines } from './code-lines.ts';
import type { Cell } from './columns.ts';
import { TERMINAL_WIDTH, truncate, columns, wrapped, wrapToLines } from './columns.ts';
import type { Paint } from './paint.ts';
import { changeLines, stateLines } from './state-lines.ts';
import { formatCount, moment } from '../../sim/format/text/number-format.ts';

/** The maximum number of lines of a causal chain in a summary. */
export const CHAIN_LINES = 16;

/**
 * The maximum numbers of lines for each step of a causal chain. They are tried in order, until the whole
 * chain fits into its space.
 */
const LINES_OF_STEP = [5, 3, 2] as const;

interface ShownStep {
  readonly name: string;
  readonly time: string;
  readonly isFault: boolean;
  /** The step's priority. Steps with a lower one are omitted first. */
  readonly weight: number;
  readonly lines: readonly string[];
}

/**
 * Formats a causal chain. If it needs more than `maxLines`, the least important steps are omitted, the
 * earliest first. With `isNumbered`, steps show their ordinal instead of their time.
 */
export function chainLines(
  chain: readonly ChainStep[],
  paint: Paint,
  maxLines = Infinity,
  isNumbered = false,
): string[] {
  const { states, code = [] } = chain.at(-1) ?? {};
  // A chain that shows states was selected to be read whole.
  const steps = stepLines(chain, paint, states === undefined ? maxLines : Infinity, isNumbered);
  return [...steps, ...stateLines(states ?? [], paint), ...codeLines(code, paint)];
}

function stepLines(
  chain: readonly ChainStep[],
  paint: Paint,
  maxLines: number,
  isNumbered: boolean,
): string[] {
  const layouts = LINES_OF_STEP.map((lines) => shownSteps(chain, lines, isNumbered));
  const steps = layouts.find((each) => lineCount(each) <= maxLines) ?? layouts.at(-1) ?? [];
  let left = 0;
  // If the chain begins with a fault, keep its first effect too.
  const begin = steps[0]?.isFault === true ? 2 : 0;
  let gap = begin;
  while (steps.length > 3 && lineCount(steps) + (left > 0 ? 1 : 0) > maxLines) {
    const weights = steps.slice(begin, -1).map(({ weight }) => weight);
    const omitted = begin + Math.max(0, weights.indexOf(Math.min(...weights)));
    gap = left === 0 ? omitted : Math.min(gap, omitted);
    steps.splice(omitted, 1);
    left += 1;
  }
  const rows = steps.flatMap(({ name, time, isFault, lines }, i): Cell[][] => [
    ...(i === gap && left > 0 ? [['', '', `… ${formatCount(left, 'more step')}`]] : []),
    ...lines.map((line, j): Cell[] => [
      j === 0 ? { text: time, paint: paint.dim } : '',
      j > 0 ? '' : isFault ? { text: name, paint: paint.yellow } : name,
      line,
    ]),
  ]);
  const layout = [
    { title: '', align: 'right' },
    { title: '', align: 'left' },
    { title: '', align: 'left' },
  ] as const;
  return columns(layout, rows, paint.bold);
}

/** Formats each step in at most `maxLines` lines. */
function shownSteps(chain: readonly ChainStep[], maxLines: number, isNumbered: boolean): ShownStep[] {
  const names = chain.map(({ node, isDeadline }) => node ?? (isDeadline === true ? '' : 'fault'));
  const times = chain.map(({ at }, i) => (isNumbered ? String(i + 1) : moment(at)));
  const width = Math.max(20, TERMINAL_WIDTH - 2 - widest(times) - 2 - widest(names) - 2);
  return chain.map((step, i) => {
    const lines =
      step.changes === undefined
        ? shorten(step.words, { width, maxLines, isLast: i === chain.length - 1 })
        : [...wrapped(step.words, width), ...changeLines(step.changes, width)];
    const [name = '', time = ''] = [names[i], times[i]];
    return { name, time, isFault: step.node === null, weight: weightOf(step), lines };
  });
}

function lineCount(steps: readonly ShownStep[]): number {
  return steps.reduce((sum, { lines }) => sum + lines.length, 0);
}

function widest(texts: readonly string[]): number {
  return Math.max(0, ...texts.map((text) => text.length));
}

/**
 * Matches a detail in parentheses that can be omitted. Parentheses after an SQL keyword, as in `values (1,
 * 2)`, are essential and do not match.
 */
const ASIDE = /(?<!\b(?:values|in|where|and|or|not|exists|any)) \((?!lost|cut)[^()]*\)/gi;

/**
 * Fits a step's description into `maxLines`. To save a line it drops details in parentheses, except for the
 * fate of a message.
 */
function shorten(
  description: string,
  {
    width,
    maxLines,
    isLast,
  }: { readonly width: number; readonly maxLines: number; readonly isLast: boolean },
): string[] {
  const full = wrapped(description, width);
  if (full.length <= (isLast || maxLines > 2 ? maxLines : 1)) return full;
  // Data that is already truncated is better dropped than shown in part.
  const brief = description.replace(ASIDE, '').replace(/ [{[]\S*…(?= )/g, '');
  return wrapToLines(maxLines, truncatePhrases(brief, width, maxLines), width);
}

/** The minimum width to which a phrase is truncated. */
const MIN_WIDTH = 24;
const CUT_AT_ONCE = 4;

/**
 * Truncates the longest phrases of a description until it fits, so that a part of each remains: a later
 * phrase may matter more.
 */
function truncatePhrases(description: string, width: number, maxLines: number): string {
  const phrases = description.split('; ');
  while (wrapped(phrases.join('; '), width).length > maxLines) {
    const longest = phrases.reduce((a, b) => (b.length > a.length ? b : a));
    if (phrases.length === 1 || longest.length <= MIN_WIDTH) break;
    phrases[phrases.indexOf(longest)] = truncate(longest, [...longest].length - CUT_AT_ONCE);
  }
  return phrases.join('; ');
}
