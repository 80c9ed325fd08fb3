import { weightOf } from '../failure/chain-steps.ts';
import type { ChainStep } from '../failure/chain-steps.ts';
import type { Cell } from './columns.ts';
import { TERMINAL_WIDTH, clipped, columns, wrapped, wrappedInto } from './columns.ts';
import type { Paint } from './paint.ts';
import { changeLines, stateLines } from './state-lines.ts';
import { formatCount, moment } from '../../sim/format/text/number-format.ts';

/** Most lines of a chain in a summary. */
export const CHAIN_LINES = 16;

/** Most lines of one step: the first of these with which the chain has room. */
const LINES_OF_STEP = [5, 3, 2] as const;

interface ShownStep {
  readonly name: string;
  readonly time: string;
  readonly isFault: boolean;
  /** The greater, the longer it is kept where there is little room. */
  readonly weight: number;
  readonly lines: readonly string[];
}

/**
 * The way from a fault to a violation. Where it takes more lines than `most`, those steps are left out that tell least, the
 * earliest first. `isNumbered`: steps have their numbers in the place of their times.
 */
export function chainLines(
  chain: readonly ChainStep[],
  paint: Paint,
  most = Infinity,
  isNumbered = false,
): string[] {
  const states = chain.at(-1)?.states;
  // A chain that shows states was selected to be read whole.
  return states === undefined
    ? stepLines(chain, paint, most, isNumbered)
    : [...stepLines(chain, paint, Infinity, isNumbered), ...stateLines(states, paint)];
}

function stepLines(chain: readonly ChainStep[], paint: Paint, most: number, isNumbered: boolean): string[] {
  const layouts = LINES_OF_STEP.map((lines) => shownSteps(chain, lines, isNumbered));
  const steps = layouts.find((each) => lineCount(each) <= most) ?? layouts.at(-1) ?? [];
  let left = 0;
  // The effect of a fault with which all begins belongs to it.
  const begin = steps[0]?.isFault === true ? 2 : 0;
  let gap = begin;
  while (steps.length > 3 && lineCount(steps) + (left > 0 ? 1 : 0) > most) {
    const weights = steps.slice(begin, -1).map(({ weight }) => weight);
    const spared = begin + Math.max(0, weights.indexOf(Math.min(...weights)));
    gap = left === 0 ? spared : Math.min(gap, spared);
    steps.splice(spared, 1);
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

/** The steps with so many lines each at the most. */
function shownSteps(chain: readonly ChainStep[], most: number, isNumbered: boolean): ShownStep[] {
  const names = chain.map(({ node, isDeadline }) => node ?? (isDeadline === true ? '' : 'fault'));
  const times = chain.map(({ at }, i) => (isNumbered ? String(i + 1) : moment(at)));
  const width = Math.max(20, TERMINAL_WIDTH - 2 - widest(times) - 2 - widest(names) - 2);
  return chain.map((step, i) => {
    const lines =
      step.changes === undefined
        ? shortened(step.words, { width, most, isLast: i === chain.length - 1 })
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

/** Details in parentheses. After these words, they are what is said, as in `values (1, 2)` of SQL. */
const ASIDE = /(?<!\b(?:values|in|where|and|or|not|exists|any)) \((?!lost|cut)[^()]*\)/gi;

/**
 * The words in so few lines. Where there is little room, details in parentheses are left out that would take another one, but for the
 * fate of a message.
 */
function shortened(
  words: string,
  { width, most, isLast }: { readonly width: number; readonly most: number; readonly isLast: boolean },
): string[] {
  const full = wrapped(words, width);
  if (full.length <= (isLast || most > 2 ? most : 1)) return full;
  // Of data that is cut off anyway, nothing is better than half.
  const brief = words.replace(ASIDE, '').replace(/ [{[]\S*…(?= )/g, '');
  return wrappedInto(most, withoutEnds(brief, width, most), width);
}

/** What is left of something that was said, at least. */
const MIN_WIDTH = 24;
const CUT_AT_ONCE = 4;

/** The longest things that are said lose their ends, so that something is left of each: what follows may matter more. */
function withoutEnds(words: string, width: number, most: number): string {
  const said = words.split('; ');
  while (wrapped(said.join('; '), width).length > most) {
    const longest = said.reduce((a, b) => (b.length > a.length ? b : a));
    if (said.length === 1 || longest.length <= MIN_WIDTH) break;
    said[said.indexOf(longest)] = clipped(longest, [...longest].length - CUT_AT_ONCE);
  }
  return said.join('; ');
}
