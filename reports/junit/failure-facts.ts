import type { Violation } from '../../sim/index.ts';
import type { ShrunkReport } from '../run/shrunk-report.ts';
import { facts } from '../terminal/columns.ts';
import { plainPaint } from '../terminal/paint.ts';
import { count, moment } from '../../sim/format/text/number-format.ts';
import { shrunkLine } from '../terminal/shrunk-tables.ts';

/** A shrunk scenario with more lines than this is only named, not quoted. */
const LINES_SHOWN = 60;

/** Formats a violation's message, expected and actual values, nodes and time as lines. */
export function violationFacts({
  message,
  expected,
  seen,
  atMicros,
  event,
  node,
  others,
}: Violation): string[] {
  const nodes = [...new Set([node, ...others])].filter((each) => each !== null);
  return facts(
    [
      ['what', message],
      ['expected', expected],
      ['seen', seen],
      ...(nodes.length === 0 ? [] : [['nodes', nodes.join(', ')] as const]),
      ['when', `${moment(atMicros)}, event ${count(event)}`],
    ],
    plainPaint.dim,
  );
}

/**
 * Formats the result of shrinking as lines: the scenario's path, the command that runs it, and its content.
 */
export function shrunkFacts(shrunk: ShrunkReport): string[] {
  const { scenario, report, rerun, text } = shrunk;
  const line = shrunkLine(shrunk);
  const lines = text.trimEnd().split('\n');
  return [
    `${line.slice(0, 1).toUpperCase()}${line.slice(1)}`,
    ...facts(
      [
        ['scenario', scenario],
        ['run it', rerun],
        ['report', report],
      ],
      plainPaint.dim,
      'copied',
    ),
    ...(lines.length > LINES_SHOWN ? [] : ['', ...lines.map((each) => `    ${each}`.trimEnd()), '']),
  ];
}
