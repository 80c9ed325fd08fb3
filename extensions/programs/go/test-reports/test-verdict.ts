import { defineExcuse } from '../../../../sim/index.ts';
import { verdictOf } from '../../../../reports/verdict/verdict.ts';
import type { Claim, Verdict } from '../../../../reports/verdict/verdict.ts';
import { testsOf } from './test-results.ts';
import type { PackageResult, TestResult } from './test-results.ts';

/** A test that fails with every seed, each time after it has asked for something that the simulated machine lacks. */
export const LACKS_SOMETHING = defineExcuse({
  effect: 'undecided',
  cause: 'after asking for something that is not simulated',
  remedy: 'With --native, go test shows whether it also fails with what it lacks.',
});

/** `go test` runs a package's tests in one process, so a test has not promised to pass without the earlier ones. */
export const NEEDS_PREDECESSORS = defineExcuse({
  effect: 'exempt',
  cause: 'from passing without earlier tests',
});

/** The verdict on some packages. */
export function testVerdict(packages: readonly PackageResult[]): Verdict {
  const tests = testsOf(packages);
  const unbuilt = packages.filter(({ kind }) => kind === 'not-built');
  return verdictOf({
    claims: [
      ...tests.map(claimOf),
      ...unbuilt.map(({ importPath: id }) => ({ id, held: 0, violated: 0, undecided: 1, isRequired: false })),
    ],
    untested: tests.some(({ status }) => status === 'passed') ? [] : ['no test has passed'],
    isCutShort: packages.some((each) => each.kind === 'tested' && each.isCutShort === true),
    isSample: false,
  });
}

/** Whether no test has failed, but a package cannot be built. That is an error, which takes the place of the verdict. */
export function isUnbuilt(packages: readonly PackageResult[]): boolean {
  return packages.some(({ kind }) => kind === 'not-built') && testVerdict(packages).outcome !== 'violated';
}

function claimOf({ name, status, runs, failedSeeds, shown, cause = '', native }: TestResult): Claim {
  // A pass of `go test` does not show that the lack has caused the failure: another schedule or clock may have.
  const isUndecided = status === 'not-run';
  const remedy =
    runs === 0 && native === undefined
      ? 'With --native, go test runs it.'
      : shown.outcome.kind === 'failed' && native === undefined
        ? LACKS_SOMETHING.remedy
        : 'To accept a test that cannot run, leave it out with --skip.';
  return {
    id: name,
    held: status === 'passed' ? runs : 0,
    violated: status === 'failed' ? Math.max(1, failedSeeds.length) : 0,
    undecided: isUndecided ? Math.max(1, failedSeeds.length) : 0,
    isRequired: false,
    ...(isUndecided && { example: { ...(runs > 0 && { seed: shown.seed }), reason: cause, remedy } }),
  };
}
