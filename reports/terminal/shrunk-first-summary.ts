import type { RunReport } from '../run/run-report.ts';
import type { ShrunkReport } from '../run/shrunk-report.ts';
import { decisionCommand, replayCommand, seedText } from '../seed.ts';
import { wrapAtCommas, formatHeading } from './columns.ts';
import { failedHeadline, replayOf, optionalLine } from './failure-summary.ts';
import { firstScreen } from './first-screen.ts';
import type { Paint } from './paint.ts';
import { formatShrinkEffort, nearestPassLines, robustnessLines, shrunkLine } from './shrunk-tables.ts';
import { summaryFacts } from './summary-facts.ts';
import { scenarioTitle } from '../text/scenario-title.ts';

/**
 * Formats a failure for readers who see it only after shrinking, as in a test: first the shrunk run with its
 * replay command, and then the files of the original run.
 */
export function shrunkFirstSummary(report: RunReport, shrunk: ShrunkReport, paint: Paint): string[] {
  const { seed, properties, files, rerun, mutant } = report;
  const { violation, chain } = shrunk;
  const sentence = properties.find(({ id }) => id === violation.property)?.sentence;
  const head = [
    ...formatHeading(
      `${paint.bold(paint.red('VIOLATED'))}  ${paint.bold(violation.property)}`,
      `${scenarioTitle(report)}, seed ${seedText(seed)}, ${shrunkLine(shrunk)}`,
    ),
    ...failedHeadline(violation, report, paint),
  ];
  const foot = summaryFacts(
    [
      ['diverges', nearestPassLines(shrunk.nearestPass)],
      ['fails', robustnessLines(shrunk)],
      ['html', optionalLine(shrunk.page)],
      ['replay', [shrunk.replay ?? replayCommand(shrunk.trace, mutant)]],
      ['why', shrunk.replay === undefined ? [decisionCommand(shrunk.trace, mutant)] : []],
      // If the command cannot load the system, it cannot run the shrunk scenario either.
      ['run', shrunk.replay === undefined ? [shrunk.rerun] : []],
      ['scenario', [shrunk.scenario]],
      ['report', [shrunk.report]],
    ],
    paint.dim,
  );
  return [
    ...firstScreen({ head, violation, sentence, chain, foot }, paint),
    '',
    ...wrapAtCommas(`Shrunk ${formatShrinkEffort(shrunk)}. Original run:`),
    ...summaryFacts(
      [
        ['replay', optionalLine(report.replay ?? replayOf(files.trace, mutant))],
        ['run', optionalLine(rerun)],
        ['report', optionalLine(files.report)],
      ],
      paint.dim,
    ),
  ];
}
