import { completedOutcome, plainPaint } from '../../../reports/index.ts';
import type { JunitCase, JunitOutcome, JunitSuite } from '../../../reports/index.ts';
import { ORIGINALS } from '../check-report.ts';
import { checkVerdict } from '../check-verdict.ts';
import type { CheckReport } from '../check-report.ts';
import { routeNameOf } from '../experiments/probes/probe.ts';
import { checkSummary, checkVerdictLine } from './check-summary.ts';
import { findingLines } from './finding-lines.ts';

/** The name of the JUnit test suite. */
export const CHECK_SUITE = 'check';

/** A case for each finding, and for each route that has none. Only a route that was checked in full passes. */
export function checkSuite(report: CheckReport): JunitSuite {
  const { findings, checkedRoutes, unchecked, partlyChecked, unproven, unprovenRoutes, accepted } = report;
  const output = checkSummary(report, plainPaint, false).join('\n');
  const testCase = (name: string, outcome: JunitOutcome, realMs = 0): JunitCase => ({
    name,
    realMs,
    outcome,
  });
  const message = checkVerdictLine(report, plainPaint);
  const completed = completedOutcome(checkVerdict(report), report.requiresComplete, message, output);
  const reasons = new Map([
    ...[...unchecked, ...partlyChecked].map(({ route, reason }) => [route, reason] as const),
    ...unprovenRoutes.map((route) => [route, 'it has a finding that is not proven'] as const),
  ]);
  const failing = new Set(findings.flatMap(({ subjects }) => subjects.map(routeNameOf)));
  return {
    name: CHECK_SUITE,
    properties: [
      ['system', report.system],
      ['experiments', String(report.experiments)],
    ],
    cases: [
      testCase('completed', completed, report.realMs),
      ...(report.hasChangedOriginal === true
        ? [testCase(ORIGINALS, { kind: 'failure', type: 'changed-original', message, text: output })]
        : []),
      ...findings.map((finding) =>
        testCase(finding.id, {
          kind: 'failure',
          type: finding.kind,
          message: finding.title,
          text: findingLines(finding, plainPaint).join('\n'),
        }),
      ),
      ...accepted.map((id) => testCase(id, { kind: 'skipped', why: `accepted in ${report.acceptFile}` })),
      ...unproven.map((id) => testCase(id, { kind: 'skipped', why: 'the finding is not proven' })),
      ...[...checkedRoutes, ...unchecked.map(({ route }) => route)]
        .filter((route) => !failing.has(route))
        .map((route) => {
          const why = reasons.get(route);
          return testCase(route, why === undefined ? { kind: 'held' } : { kind: 'skipped', why });
        }),
    ],
    output,
  };
}
