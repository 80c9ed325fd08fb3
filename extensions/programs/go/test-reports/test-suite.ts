import { COMPLETED } from '../../../../reports/junit/junit-suite.ts';
import type { JunitCase, JunitOutcome, JunitSuite } from '../../../../reports/junit/junit-suite.ts';
import { failureDetails, failureTitle } from './test-lines.ts';
import type { PackageResult, TestResult } from './test-results.ts';
import { completedOutcome } from '../../../../reports/junit/verdict-case.ts';
import { formatClaims } from '../../../../reports/verdict/verdict-texts.ts';
import { testVerdict } from './test-verdict.ts';

/** The failure of a test that only the real `go test` can run. */
const NATIVE_FAILURE = { failure: 'check', summary: 'It fails with go test.' };

/** The JUnit suite of a Go package, with one case for each test. */
export function packageSuite(result: PackageResult, requiresComplete = false): JunitSuite {
  const verdict = testVerdict([result]);
  const cases = [...casesOf(result)];
  if (result.kind === 'tested' && verdict.undecided.length > 0) {
    const texts = formatClaims(verdict.undecided);
    // Other packages may have tests that run.
    const outcome = completedOutcome(
      { ...verdict, outcome: verdict.outcome === 'vacuous' ? 'incomplete' : verdict.outcome },
      requiresComplete,
      `undecided: ${texts[0]}`,
      texts.join('\n'),
    );
    cases.push({ name: COMPLETED, realMs: 0, outcome });
  }
  return { name: result.importPath, properties: [], cases, output: '' };
}

function casesOf(result: PackageResult): readonly JunitCase[] {
  if (result.kind === 'no-test-files') return [];
  if (result.kind === 'tested')
    return result.tests.map((test) => ({ name: test.name, realMs: test.realMs, outcome: outcomeOf(test) }));
  const outcome = {
    kind: 'error',
    type: 'build',
    message: 'The tests cannot be built.',
    text: result.errors,
  } as const;
  return [{ name: COMPLETED, realMs: result.realMs, outcome }];
}

function outcomeOf(test: TestResult): JunitOutcome {
  const { outcome } = test.shown;
  if (test.status === 'passed') return { kind: 'held' };
  if (test.status !== 'failed')
    return {
      kind: 'skipped',
      why: test.cause === undefined ? 'The test skips itself.' : `Not run: ${test.cause}.`,
    };
  const text = [failureTitle(test), ...failureDetails(test)].join('\n');
  const { failure, summary } = outcome.kind === 'failed' ? outcome : NATIVE_FAILURE;
  return { kind: 'failure', type: failure, message: summary, text };
}
