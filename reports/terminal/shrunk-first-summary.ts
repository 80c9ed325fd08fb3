import type { RunReport } from '../run/run-report.ts';
import type { ShrunkReport } from '../run/shrunk-report.ts';
import { decisionCommand, replayCommand, seedText } from '../seed.ts';
import { folded, headed } from './columns.ts';
import { failedHeadline, replayOf, some, violationLines } from './failure-summary.ts';
import type { Paint } from './paint.ts';
import { effort, nearestPassLines, robustnessLines, shrunkLine } from './shrunk-tables.ts';
import { summaryFacts } from './summary-facts.ts';
import { scenarioTitle } from '../text/scenario-title.ts';

/**
 * A failure for readers who see its report only after it was shrunk: the smallest run that fails in the same way, how to replay
 * it, and then where the run before shrinking is.
 */
export function shrunkFirstSummary(report: RunReport, shrunk: ShrunkReport, paint: Paint): string[] {
  const { seed, properties, files, rerun, mutant } = report;
  const { violation, chain } = shrunk;
  const sentence = properties.find(({ id }) => id === violation.property)?.sentence;
  return [
    ...headed(
      `${paint.bold(paint.red('VIOLATED'))}  ${paint.bold(violation.property)}`,
      `${scenarioTitle(report)}, seed ${seedText(seed)}, ${shrunkLine(shrunk)}`,
    ),
    ...failedHeadline(violation, report, paint),
    ...violationLines({ violation, sentence, waitingFor: null, chain }, paint),
    ...summaryFacts(
      [
        ['diverges', nearestPassLines(shrunk.nearestPass)],
        ['fails', robustnessLines(shrunk)],
        ['html', some(shrunk.page)],
        ['replay', [shrunk.replay ?? replayCommand(shrunk.trace, mutant)]],
        ['why', shrunk.replay === undefined ? [decisionCommand(shrunk.trace, mutant)] : []],
        // Where the command cannot run the system, it cannot run a scenario of it either.
        ['run', shrunk.replay === undefined ? [shrunk.rerun] : []],
        ['scenario', [shrunk.scenario]],
        ['report', [shrunk.report]],
      ],
      paint.dim,
    ),
    '',
    ...folded(`Shrunk ${effort(shrunk)}. Original run:`),
    ...summaryFacts(
      [
        ['replay', some(report.replay ?? replayOf(files.trace, mutant))],
        ['run', some(rerun)],
        ['report', some(files.report)],
      ],
      paint.dim,
    ),
  ];
}
