import { plainPaint } from '../../reports/index.ts';
import type { JunitCase, JunitOutcome, JunitSuite } from '../../reports/index.ts';
import { verdictOf } from '../check-report.ts';
import type { CheckReport } from '../check-report.ts';
import { checkSummary, checkVerdictLine, findingLines } from './check-summary.ts';

/** The name of the suite. */
export const CHECK_SUITE = 'check';

/** A case for each finding, and for each route that has none. */
export function checkSuite(report: CheckReport): JunitSuite {
  const { findings, checkedRoutes, unchecked, accepted } = report;
  const output = checkSummary(report, plainPaint, false).join('\n');
  const testCase = (name: string, outcome: JunitOutcome, realMs = 0): JunitCase => ({
    name,
    realMs,
    outcome,
  });
  const verdict = verdictOf(report);
  const completed: JunitOutcome =
    verdict === 'vacuous' || verdict === 'interrupted'
      ? { kind: 'error', type: verdict, message: checkVerdictLine(report, plainPaint), text: output }
      : { kind: 'held' };
  const failing = new Set(findings.flatMap(({ subjects }) => subjects.map(({ route }) => route)));
  return {
    name: CHECK_SUITE,
    properties: [
      ['system', report.system],
      ['experiments', String(report.experiments)],
    ],
    cases: [
      testCase('completed', completed, report.realMs),
      ...findings.map((finding) =>
        testCase(finding.id, {
          kind: 'failure',
          type: finding.kind,
          message: finding.title,
          text: findingLines(finding, plainPaint).join('\n'),
        }),
      ),
      ...accepted.map((id) => testCase(id, { kind: 'skipped', why: `accepted in ${report.acceptFile}` })),
      ...checkedRoutes
        .filter((route) => !failing.has(route))
        .map((route) => testCase(route, { kind: 'held' })),
      ...unchecked.map(({ route, reason }) => testCase(route, { kind: 'skipped', why: reason })),
    ],
    output,
  };
}
