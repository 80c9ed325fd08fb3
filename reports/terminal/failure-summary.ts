import type { Violation } from '../../sim/index.ts';
import { headlineOf } from '../checklist/checklist.ts';
import type { ChainStep } from '../failure/chain-steps.ts';
import type { FailureContext } from '../failure/failure-timeline.ts';
import type { RunReport } from '../run/run-report.ts';
import { replayCommand, seedText } from '../seed.ts';
import { CHAIN_LINES, chainLines } from './chain-lines.ts';
import { formatHeading, wrapToLines } from './columns.ts';
import type { Paint } from './paint.ts';
import { SUMMARY_WIDTH, summaryFacts } from './summary-facts.ts';
import { formatVersions } from '../text/versions.ts';
import { violationTexts } from '../text/violation-texts.ts';
import { scenarioTitle } from '../text/scenario-title.ts';

/**
 * The maximum number of lines for one text of a violation in the summary, such as its expected or actual
 * value. The full report has the whole text.
 */
const LINES = 3;
/** The maximum number of lines for the violation's message, and for its hint. */
const LINES_FOUND = 5;

/**
 * The maximum number of entries that the summary shows under each label of debugging hints, such as a
 * program's last log lines.
 */
const CLUE_LINES = 4;

const ALREADY_SHRUNK = 'already; --shrink-for 60s looks for a smaller run';

/**
 * Formats the summary of a failed run: the expected and actual values, the causal chain, and the replay
 * command.
 */
export function failureSummary(report: RunReport, { chain }: FailureContext, paint: Paint): string[] {
  const { result, files, rerun, seed } = report;
  const { violation, waitingFor } = result;
  if (violation === null) throw new Error('a summary of a failure needs a violation');
  const sentence = report.properties.find(({ id }) => id === violation.property)?.sentence;
  return [
    ...formatHeading(
      `${paint.bold(paint.red('VIOLATED'))}  ${paint.bold(violation.property)}`,
      `${scenarioTitle(report)}, seed ${seedText(seed)}`,
    ),
    ...failedHeadline(violation, report, paint),
    ...violationLines({ violation, sentence, waitingFor, chain }, paint),
    ...summaryFacts(
      [
        ['shrunk', report.alreadyShrunk === true ? [ALREADY_SHRUNK] : []],
        ['report', optionalLine(files.report)],
        ['run', optionalLine(rerun)],
        ['html', optionalLine(files.page)],
        ['replay', optionalLine(report.replay ?? replayOf(files.trace, report.mutant))],
        ['explain', optionalLine(report.explain)],
      ],
      paint.dim,
    ),
  ];
}

/** Returns the line that names the checklist headline of a violation, or no line if it has none. */
export function failedHeadline(violation: Violation, { properties }: RunReport, paint: Paint): string[] {
  return optionalLine(headlineOf(violation, properties)).map((title) => `  ${paint.red('✗')} ${title}`);
}

/** A violation, with the details that a summary shows about it. */
interface ReportedViolation {
  readonly violation: Violation;
  /** The description of the violated property. */
  readonly sentence: string | undefined;
  readonly waitingFor: string | null;
  readonly chain: readonly ChainStep[];
}

/** Formats a violation's expected and actual values and its causal chain, ending with an empty line. */
export function violationLines(
  { violation, sentence, waitingFor, chain }: ReportedViolation,
  paint: Paint,
): string[] {
  const { message, expected, seen } = violationTexts(violation);
  const text = (value: string | null | undefined, lines = LINES): string[] =>
    optionalLine(value).flatMap((each) => wrapToLines(lines, each, SUMMARY_WIDTH));
  return [
    ...summaryFacts(
      [
        ['property', text(sentence === expected ? null : sentence)],
        ['found', text(message === seen ? null : message, LINES_FOUND)],
        ['expected', text(expected)],
        ['actual', text(seen)],
        ['versions', text(formatVersions(violation))],
        ['waits for', text(waitingFor)],

        ...(violation.clues ?? []).map(
          ({ label, lines }) => [label, lines.slice(0, CLUE_LINES).flatMap((line) => text(line))] as const,
        ),
        ['hint', text(violation.remedy, LINES_FOUND)],
      ],
      paint.dim,
    ),
    '',
    ...chainLines(chain, paint, CHAIN_LINES),
    ...(chain.length === 0 ? [] : ['']),
  ];
}

/** The command that replays a trace, where there is one. */
export function replayOf(trace: string | undefined, mutant: string | undefined): string | undefined {
  return trace === undefined ? undefined : replayCommand(trace, mutant);
}

/** Wraps a text in a list, which is empty if the text is null or undefined. */
export function optionalLine(text: string | null | undefined): string[] {
  return text === null || text === undefined ? [] : [text];
}
