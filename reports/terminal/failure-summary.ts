import type { Violation } from '../../sim/index.ts';
import { formatSupport } from '../checklist/checklist-entries.ts';
import { crossOf } from '../checklist/checklist.ts';
import type { FailureContext } from '../failure/failure-timeline.ts';
import type { RunReport } from '../run/run-report.ts';
import { replayCommand, seedText } from '../seed.ts';
import { formatHeading } from './columns.ts';
import { firstScreen } from './first-screen.ts';
import type { Paint } from './paint.ts';
import { summaryFacts } from './summary-facts.ts';
import { scenarioTitle } from '../text/scenario-title.ts';

const ALREADY_SHRUNK = 'already; --shrink-for 60s looks for a smaller run';

/**
 * Formats the summary of a failed run: the expected and actual values, the causal chain, and the replay
 * command. `linesAbove` counts the lines that are already on its screen.
 */
export function failureSummary(
  report: RunReport,
  { chain }: Pick<FailureContext, 'chain'>,
  paint: Paint,
  linesAbove = 0,
): string[] {
  const violation = violationOf(report);
  const { waitingFor } = report.result;
  const sentence = report.properties.find(({ id }) => id === violation.property)?.sentence;
  const [head, foot] = [failureHead(report, paint), failureFoot(report, paint)];
  return firstScreen({ linesAbove, head, violation, sentence, waitingFor, chain, foot }, paint);
}

/** Formats the causal chain of a run that could not be shrunk, below a summary that had none. */
export function unshrunkSummary(report: RunReport, { chain }: FailureContext, paint: Paint): string[] {
  const [head, foot] = [[paint.bold('Not shrunk')], failureFoot(report, paint)];
  return firstScreen({ head, violation: violationOf(report), isRepeated: true, chain, foot }, paint);
}

/** Formats the first lines of {@link failureSummary}, which need only the verdict. */
export function failureHead(report: RunReport, paint: Paint): string[] {
  const violation = violationOf(report);
  return [
    ...formatHeading(
      `${paint.bold(paint.red('VIOLATED'))}  ${paint.bold(violation.property)}`,
      `${scenarioTitle(report)}, seed ${seedText(report.seed)}`,
    ),
    ...failedHeadline(violation, report, paint),
  ];
}

function failureFoot(report: RunReport, paint: Paint): string[] {
  const { files, rerun } = report;
  return summaryFacts(
    [
      ['shrunk', report.alreadyShrunk === true ? [ALREADY_SHRUNK] : []],
      ['report', optionalLine(files.report)],
      ['run', optionalLine(rerun)],
      ['html', optionalLine(files.page)],
      ['replay', optionalLine(report.replay ?? replayOf(files.trace, report.mutant))],
      ['explain', optionalLine(report.explain)],
    ],
    paint.dim,
  );
}

function violationOf({ result: { violation } }: RunReport): Violation {
  if (violation === null) throw new Error('a summary of a failure needs a violation');
  return violation;
}

/** Returns the line with the cross of a violation. A system without headlines gets none, since it would repeat the heading. */
export function failedHeadline(violation: Violation, { properties }: RunReport, paint: Paint): string[] {
  if (properties.every((info) => info.headline === undefined && info.uncheckedHeadlines === undefined))
    return [];
  const { title, supports } = crossOf(violation, properties);
  return [`  ${paint.red('✗')} ${title}${supports === undefined ? '' : `  ${formatSupport(supports)}`}`];
}

/** The command that replays a trace, where there is one. */
export function replayOf(trace: string | undefined, mutant: string | undefined): string | undefined {
  return trace === undefined ? undefined : replayCommand(trace, mutant);
}

/** Wraps a text in a list, which is empty if the text is null or undefined. */
export function optionalLine(text: string | null | undefined): string[] {
  return text === null || text === undefined ? [] : [text];
}
