import { defineExcuse } from '../../../../sim/index.ts';
import type { Claim } from '../../../../sim/index.ts';
import { claimsOf, verdictOf } from '../../../../reports/verdict/verdict.ts';
import type { Verdict } from '../../../../reports/verdict/verdict.ts';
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
  const claims = [
    ...claimsOf(
      'failure',
      tests.flatMap(({ name, status }) => (status === 'failed' ? name : [])),
    ),
    ...claimsOf('untested', tests.some(({ status }) => status === 'passed') ? [] : ['no test has passed']),
    ...tests.filter(({ status }) => status === 'not-run').map(gapOf),
    ...claimsOf(
      'gap',
      packages.flatMap(({ kind, importPath }) => (kind === 'not-built' ? importPath : [])),
    ),
  ];
  return verdictOf(claims, {
    isCutShort: packages.some((each) => each.kind === 'tested' && each.isCutShort),
  });
}

/** Whether no test has failed, but a package cannot be built. That is an error, which takes the place of the verdict. */
export function isUnbuilt(packages: readonly PackageResult[]): boolean {
  return packages.some(({ kind }) => kind === 'not-built') && testVerdict(packages).outcome !== 'violated';
}

/** A pass of `go test` does not show that a lack has caused the failure: another schedule or clock may have. */
function gapOf({ name, runs, failedSeeds, shown, cause = '', native }: TestResult): Claim {
  const remedy =
    runs === 0 && native === undefined
      ? 'With --native, go test runs it.'
      : shown.outcome.kind === 'failed' && native === undefined
        ? LACKS_SOMETHING.remedy
        : 'To accept a test that cannot run, leave it out with --skip.';
  const seed = runs > 0 && { runs: failedSeeds.length, firstSeed: shown.seed };
  return { kind: 'not-run', severity: 'gap', text: `${name}, ${cause}`, remedy, ...seed };
}
