import { COMPLETED } from '../junit/junit-suite.ts';
import type { JunitCase, JunitOutcome, JunitSuite } from '../junit/junit-suite.ts';
import { failureDetails, failureTitle } from './test-lines.ts';
import type { PackageResult, TestResult } from './test-results.ts';

/** The JUnit suite of a Go package, with one case for each test. */
export function packageSuite(result: PackageResult): JunitSuite {
  return { name: result.importPath, properties: [], cases: casesOf(result), output: '' };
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
  if (test.status !== 'failed' || outcome.kind !== 'failed')
    return {
      kind: 'skipped',
      why: test.cause === undefined ? 'The test skips itself.' : `Not run: ${test.cause}.`,
    };
  const text = [failureTitle(test), ...failureDetails(test)].join('\n');
  return { kind: 'failure', type: outcome.failure, message: outcome.summary, text };
}
