import type { Clue, Violation } from '../../sim/index.ts';
import { HISTORY_CLUE, STATES_CLUE } from '../../sim/primitives/process/clue.ts';
import { STACK_CLUE } from '../../sim/primitives/process/located-error.ts';
import type { ChainStep } from '../failure/chain-steps.ts';
import { formatVersions } from '../text/versions.ts';
import { violationTexts } from '../text/violation-texts.ts';
import { chainLines } from './chain-lines.ts';
import { wrapToLines, wrapped } from './columns.ts';
import type { Paint } from './paint.ts';
import { SUMMARY_WIDTH, summaryFacts } from './summary-facts.ts';

/** The maximum number of lines of a failure's summary, unless its message and its plan alone need more. */
export const SCREEN_LINES = 40;

/** The maximum number of lines that a summary gives up for the notes above it. Longer notes scroll away. */
const MAX_LINES_ABOVE = 6;

/** The maximum number of lines for one text beside the message, such as the expected value. The full report has all. */
const TEXT_LINES = 3;
const HINT_LINES = 5;

/** The maximum number of entries under each label of clues, such as a program's last log lines. */
const CLUE_ENTRIES = 4;

/** Clues are shortened if they leave fewer lines than this for the chain. */
const MIN_CHAIN_LINES = 10;

/** The number of latest entries of a history that stay even if the screen overflows. */
const MIN_HISTORY_ENTRIES = 6;

/** A violation, with the details that a summary shows about it. */
interface ReportedViolation {
  readonly violation: Violation;
  /** The description of the violated property. */
  readonly sentence?: string | undefined;
  readonly waitingFor?: string | null;
  /** Whether the same violation of another run was shown just before, so that only the message is new. */
  readonly isRepeated?: boolean;
}

/** The parts of a failure's summary. `head` and `foot` are formatted lines, which are never shortened. */
interface Screen extends ReportedViolation {
  /** The number of lines that were printed before, such as notes about the scenario. Default: 0. */
  readonly linesAbove?: number;
  readonly head: readonly string[];
  readonly chain: readonly ChainStep[];
  readonly foot: readonly string[];
}

/** Formats the summary of a failure. The chain gets the lines of the screen that the other parts leave. */
export function firstScreen(
  { linesAbove = 0, head, chain, foot, ...reported }: Screen,
  paint: Paint,
): string[] {
  const roomAfter = (facts: readonly string[]): number =>
    SCREEN_LINES - Math.min(linesAbove, MAX_LINES_ABOVE) - head.length - facts.length - foot.length - 1;
  const brief = { ...reported, sentence: undefined };
  if (reported.violation.clues?.some(({ label }) => label === HISTORY_CLUE) === true)
    return [
      ...head,
      ...linesWithHistory(reported.violation, paint, (lines) => roomAfter(lines) >= -1),
      ...foot,
    ];
  let facts = violationLines(reported, paint);
  const needed = chainLines(chain, paint).length;
  if (roomAfter(facts) < needed) facts = violationLines(brief, paint);
  if (roomAfter(facts) < Math.min(needed, MIN_CHAIN_LINES)) facts = violationLines(brief, paint, 1);
  const steps = chain.length === 0 ? [] : [...chainLines(chain, paint, roomAfter(facts)), ''];
  return [...head, ...facts, ...steps, ...foot];
}

/** Formats a violation that has a history. The other clues give way first, and then the oldest lines of the history. */
function linesWithHistory(
  violation: Violation,
  paint: Paint,
  fits: (lines: readonly string[]) => boolean,
): string[] {
  const withLatest = (count: number, clueEntries: number): string[] => {
    const clues = (violation.clues ?? []).map(({ label, lines }) => ({
      label,
      lines:
        label === HISTORY_CLUE && lines.length > count + 1
          ? ['… earlier lines are in the report', ...lines.slice(-count)]
          : lines,
    }));
    return violationLines({ violation: { ...violation, clues } }, paint, clueEntries);
  };
  let lines = withLatest(SCREEN_LINES, 2);
  for (let count = SCREEN_LINES; count >= MIN_HISTORY_ENTRIES && !fits(lines); count -= 1)
    lines = withLatest(count, count > MIN_CHAIN_LINES ? 2 : 1);
  return lines;
}

/** Formats a violation's whole message, its expected and actual values and its clues, ending with an empty line. */
export function violationLines(
  { violation, sentence, waitingFor, isRepeated = false }: ReportedViolation,
  paint: Paint,
  clueEntries = CLUE_ENTRIES,
): string[] {
  const { message, expected, seen } = violationTexts(violation);
  const whole = wrapped(message, SUMMARY_WIDTH);
  if (isRepeated) return [...summaryFacts([['found', whole]], paint.dim), ''];
  const text = (value: string | null | undefined, lines = TEXT_LINES): string[] =>
    value === null || value === undefined ? [] : wrapToLines(lines, value, SUMMARY_WIDTH);
  const clueLines = ({ label, lines }: Clue): string[] =>
    label === HISTORY_CLUE || label === STATES_CLUE
      ? lines.flatMap((line) =>
          wrapped(line, SUMMARY_WIDTH - 2).map((part, at) => (at === 0 ? part : `  ${part}`)),
        )
      : lines.slice(0, clueEntries).flatMap((line) => text(line));
  const rows = summaryFacts(
    [
      ['found', message === seen ? [] : whole],
      ['expected', text(expected)],
      ['actual', message === seen ? whole : text(seen)],
      ['property', text(sentence === expected ? null : sentence)],
      ['versions', text(formatVersions(violation))],
      ['waits for', text(waitingFor)],
      ...(violation.clues ?? [])
        .filter(({ label }) => label !== STACK_CLUE)
        .map((clue) => [clue.label, clueLines(clue)] as const),
      ['hint', text(violation.remedy, HINT_LINES)],
    ],
    paint.dim,
  );
  return [...rows, ''];
}
