import type { PropertyResult } from '../../sim/index.ts';
import type { FailureContext } from '../failure/failure-timeline.ts';
import type { RunReport } from '../run/run-report.ts';
import type { Seed } from '../seed.ts';
import { runDirectory } from '../seed.ts';
import { failureReport } from '../terminal/failure-report.ts';
import { plainPaint } from '../terminal/paint.ts';
import { runReport, verdictLine } from '../terminal/run-tables.ts';
import { ACCEPTED_OUTCOME, acceptedCases, hasAcceptedFailure } from './accepted-cases.ts';
import { shrunkFacts, violationFacts } from './failure-facts.ts';
import type { JunitCase, JunitOutcome, JunitSuite } from './junit-suite.ts';
import { COMPLETED } from './junit-suite.ts';
import { violationTexts } from '../text/violation-texts.ts';
import { acceptedInRun, runResult, runVerdict } from '../verdict/run-verdict.ts';
import { completedOutcome } from './verdict-case.ts';

/**
 * Returns the name of a run's JUnit suite. It includes the seed, because CI servers keep only one of two
 * cases with the same name.
 */
export function runSuiteName(scenario: string, seed: Seed): string {
  return runDirectory(scenario, seed);
}

/**
 * Converts a single run or a replay to a JUnit suite with one case for each property. `context` explains the
 * violation, if that is known.
 */
export function runSuite(
  report: RunReport,
  context: FailureContext | null,
  requiresComplete = false,
): JunitSuite {
  const { scenario, seed, result, realMs, rerun, files, mutant } = report;
  const { violation } = result;
  const verdict = runVerdict(report);
  const message = verdictLine(report, plainPaint);
  const known = result.properties.some(({ id }) => id === violation?.property);
  return {
    name: runSuiteName(scenario, seed),
    properties: [
      ['seed', String(seed)],
      ['verdict', runResult(verdict, requiresComplete)],
      ['hash', result.hash],
      ['events', String(result.events)],
      ['virtualSeconds', String(Math.round(result.virtualMicros / 1_000_000))],
      ...(mutant === undefined ? [] : [['mutant', mutant] as const]),
      ...(rerun === null ? [] : [['again', rerun] as const]),
      ...(files.trace === undefined ? [] : [['trace', files.trace] as const]),
    ],
    cases: [
      { name: COMPLETED, realMs, outcome: completedOutcome(verdict, requiresComplete, message) },
      ...result.properties.map((property): JunitCase => {
        return { name: property.id, realMs: 0, outcome: outcomeOf(property, report, context) };
      }),
      ...(violation === null || known
        ? []
        : [{ name: violation.property, realMs: 0, outcome: violationOutcome(report, context) }]),
      ...acceptedCases(acceptedInRun(report)),
    ],
    output: (violation === null ? runReport(report, plainPaint) : [verdictLine(report, plainPaint)]).join(
      '\n',
    ),
  };
}

function outcomeOf(
  { status, kind, undecided, excused }: PropertyResult,
  report: RunReport,
  context: FailureContext | null,
): JunitOutcome {
  if (undecided !== undefined) return { kind: 'skipped', why: `is undecided, ${undecided}` };
  if (status !== 'violated' && hasAcceptedFailure(excused)) return ACCEPTED_OUTCOME;
  switch (status) {
    case 'held':
      return { kind: 'held' };
    case 'violated':
      return violationOutcome(report, context);
    case 'not-exercised':
      return {
        kind: 'skipped',
        why: kind === 'sometimes' ? 'was not seen in this run' : 'was not exercised in this run',
      };
  }
}

function violationOutcome(report: RunReport, context: FailureContext | null): JunitOutcome {
  const { seed, shrunk, rerun } = report;
  const { violation } = report.result;
  if (violation === null) throw new Error('a violated run has no failure context');
  const details =
    context === null
      ? [...violationFacts(violation), ...(rerun === null ? [] : [`Run it again: ${rerun}`])]
      : failureReport(report, context, plainPaint);
  const text = [...details, ...(shrunk === undefined ? [] : ['', ...shrunkFacts(shrunk)])].join('\n');
  return {
    kind: 'failure',
    type: 'violated',
    message: `seed ${seed}: ${violationTexts(violation).message}`,
    text,
  };
}
