import type { ChainStep } from '../failure/chain-steps.ts';
import { wrapped } from './columns.ts';
import { changeLines } from './state-lines.ts';

/**
 * How much of a step is shown. `packed` shortens only very long descriptions, `brief` also drops details in
 * parentheses, and `bare` keeps only the item of the plan.
 */
export type StepForm = 'whole' | 'packed' | 'brief' | 'bare';

/** The number of lines at which a description loses phrases. */
const MAX_LINES: Readonly<Record<StepForm, number>> = { whole: Infinity, packed: 5, brief: 3, bare: 2 };

/** The width to which the long phrases of such a description are shortened, unless they end with a source line. */
const PHRASE_WIDTH = 72;

/**
 * Matches a detail in parentheses that can be omitted. Parentheses after an SQL keyword, as in `values (1,
 * 2)`, are essential and do not match, and neither do the fate of a message and a source line.
 */
const ASIDE = /(?<!\b(?:values|in|where|and|or|not|exists|any|as)) \((?!lost|cut|[^\s()]+\.\w+:\d)[^()]*\)/gi;

/** Matches the source line of a statement. */
const SOURCE_LINE = / \([^\s()]+\.\w+:\d/;

/** Formats what a step did and changed. Decisive steps, changes of state and the items of the plan themselves keep their details. */
export function stepLines(step: ChainStep, form: StepForm, width: number, isLast: boolean): string[] {
  const isDecisive = isLast || step.isEvidence === true;
  const { words, planned, loss, changes = [] } = step;
  if (form === 'bare' && planned !== undefined && !isLast) return wrapped(shortPhrase(planned), width);
  const keepsDetails = isDecisive || changes.length > 0 || form === 'whole' || form === 'packed';
  const phrases = words
    .split('; ')
    .map((phrase) =>
      keepsDetails || phrase === loss || planned?.includes(phrase) === true
        ? phrase
        : phrase.replace(ASIDE, ''),
    );
  const maxLines = MAX_LINES[isDecisive && form === 'brief' ? 'packed' : form];
  return [
    ...fitted(phrases, maxLines, width, [planned, loss]),
    ...changeLines(changes, width, form !== 'whole'),
  ];
}

/**
 * Fits phrases into `maxLines` by shortening the long ones, and then by omitting whole phrases from the middle. The
 * first, the last and those up to the `kept` ones always stay.
 */
function fitted(
  phrases: readonly string[],
  maxLines: number,
  width: number,
  kept: readonly (string | undefined)[],
): string[] {
  const whole = wrapped(phrases.join('; '), width);
  if (whole.length <= maxLines) return whole;
  const short = phrases.map((phrase) => (SOURCE_LINE.test(phrase) ? phrase : shortPhrase(phrase)));
  const first =
    1 +
    Math.max(
      0,
      phrases.findLastIndex((phrase) => kept.includes(phrase)),
    );
  let lines = wrapped(short.join('; '), width);
  for (let from = first + 1; lines.length > maxLines && from < short.length; from++)
    lines = wrapped([...short.slice(0, first), '…', ...short.slice(from)].join('; '), width);
  return lines;
}

/** Ends a long phrase after a whole word. Only a word that is itself too long, such as a JSON body, is cut. */
function shortPhrase(phrase: string): string {
  const signs = [...phrase];
  if (signs.length <= PHRASE_WIDTH) return phrase;
  const space = signs.lastIndexOf(' ', PHRASE_WIDTH);
  return `${signs.slice(0, space < PHRASE_WIDTH / 2 ? PHRASE_WIDTH : space).join('')} …`;
}
