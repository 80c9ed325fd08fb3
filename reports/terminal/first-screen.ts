import type { Clue, Violation } from '../../sim/index.ts';
import {
  BLOCKED_CLUE,
  CONFLICT_CLUE,
  GAP_CLUE,
  HISTORY_CLUE,
  REPEATS_CLUE,
  STATES_CLUE,
  VOTES_CLUE,
} from '../../sim/primitives/process/clue.ts';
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

/** A history is shortened if it leaves fewer lines than this for the chain and its source lines. */
const MIN_LINES_AFTER_FACTS = 15;

/** The numbers of a history's latest entries, and of lines about members, that stay even if the screen overflows. */
const MIN_HISTORY_ENTRIES = 5;
const MIN_MEMBERS = 2;

/** The clues whose entries are all shown, in full. */
const WHOLE_CLUES = [CONFLICT_CLUE, VOTES_CLUE, HISTORY_CLUE, STATES_CLUE, GAP_CLUE];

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
  const violation = withFacts(reported.violation, chain);
  if (hasClue(violation, HISTORY_CLUE)) {
    // The facts have the faults and the members' states. The chain keeps only the values that an invariant has read.
    // A Go program's stack is that of a step's last system call, which says nothing about a conflict.
    const hasFacts = violation !== reported.violation;
    const steps = (hasFacts ? chain : [])
      .filter(({ isFault }) => isFault !== true)
      .map(({ states, planned: _, code = [], ...step }) => ({
        rank: chain.length,
        ...step,
        code: code.filter(({ callers }) => callers === undefined),
        ...(step.changes === undefined && { states }),
      }));
    const wanted = steps.length === 0 ? -1 : Math.min(chainLines(steps, paint).length, MIN_LINES_AFTER_FACTS);
    const noise = hasFacts || hasClue(violation, CONFLICT_CLUE) ? [REPEATS_CLUE, BLOCKED_CLUE] : [];
    const clues = (violation.clues ?? []).filter(({ label }) => !noise.includes(label));
    const lines = linesWithHistory({ ...violation, clues }, paint, (some) => roomAfter(some) >= wanted);
    const below = steps.length === 0 ? [] : [...chainLines(steps, paint, roomAfter(lines)), ''];
    return [...head, ...lines, ...below, ...foot];
  }
  const gaps = (violation.clues ?? []).filter(({ label }) => label === GAP_CLUE);
  const whole = {
    ...reported,
    violation: { ...violation, clues: [...(reported.violation.clues ?? []), ...gaps] },
  };
  const brief = { ...whole, sentence: undefined };
  let facts = violationLines(whole, paint);
  const needed = chainLines(chain, paint).length;
  if (roomAfter(facts) < needed) facts = violationLines(brief, paint);
  if (roomAfter(facts) < Math.min(needed, MIN_CHAIN_LINES)) facts = violationLines(brief, paint, 1);
  const steps = chain.length === 0 ? [] : [...chainLines(chain, paint, roomAfter(facts)), ''];
  return [...head, ...facts, ...steps, ...foot];
}

function hasClue({ clues = [] }: Violation, wanted: string): boolean {
  return clues.some(({ label }) => label === wanted);
}

/** Adds the facts that have been recorded with its chain to the clues of a violation. */
export function withFacts(violation: Violation, chain: readonly ChainStep[]): Violation {
  const facts = chain.at(-1)?.facts;
  return facts === undefined ? violation : { ...violation, clues: [...(violation.clues ?? []), ...facts] };
}

/** Formats a violation that has a history. Its oldest lines and the other clues give way first, and then the last members. */
function linesWithHistory(
  violation: Violation,
  paint: Paint,
  fits: (lines: readonly string[]) => boolean,
): string[] {
  const shortened = (latest: number, members: number): string[] => {
    const clues = (violation.clues ?? []).map(({ label, lines }) => {
      if (label === HISTORY_CLUE) return { label, lines: shortHistory(lines, latest) };
      if (label === STATES_CLUE && lines.length > members + 1)
        return { label, lines: [...lines.slice(0, members), '… the others are in the report'] };
      return { label, lines };
    });
    return violationLines({ violation: { ...violation, clues } }, paint, latest > MIN_CHAIN_LINES ? 2 : 1);
  };
  let [latest, members] = [SCREEN_LINES, SCREEN_LINES];
  while (latest > MIN_HISTORY_ENTRIES && !fits(shortened(latest, members))) latest -= 1;
  while (members > MIN_MEMBERS && !fits(shortened(latest, members))) members -= 1;
  return shortened(latest, members);
}

/** Returns the latest entries of a history. If it has as few faults as a shrunk run, the earlier ones stay too. */
function shortHistory(lines: readonly string[], latest: number): readonly string[] {
  const isFault = (line: string): boolean => /^\S+ fault: /.test(line);
  const keepsFaults = lines.filter(isFault).length <= MIN_HISTORY_ENTRIES;
  const kept = lines.filter((line, at) => at >= lines.length - latest || (keepsFaults && isFault(line)));
  if (kept.length + 1 >= lines.length) return lines;
  return [`… ${kept.length > latest ? 'more' : 'earlier'} lines are in the report`, ...kept];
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
    WHOLE_CLUES.includes(label)
      ? lines.flatMap((line) =>
          wrapped(line, SUMMARY_WIDTH - 2).map((part, at) => (at === 0 ? part : `  ${part}`)),
        )
      : lines.slice(0, clueEntries).flatMap((line) => text(line));
  // Without a history, the chain has room for the conflicting operations.
  const { clues = [] } = violation;
  const rows = summaryFacts(
    [
      ['found', message === seen ? [] : whole],
      ['expected', text(expected)],
      ['actual', message === seen ? whole : text(seen)],
      ['property', text(sentence === expected ? null : sentence)],
      ['versions', text(formatVersions(violation))],
      ['waits for', text(waitingFor)],
      ...clues
        .filter(
          ({ label }) =>
            label !== STACK_CLUE && (label !== CONFLICT_CLUE || hasClue(violation, HISTORY_CLUE)),
        )
        .map((clue) => [clue.label, clueLines(clue)] as const),
      ['hint', text(violation.remedy, HINT_LINES)],
    ],
    paint.dim,
  );
  return [...rows, ''];
}
