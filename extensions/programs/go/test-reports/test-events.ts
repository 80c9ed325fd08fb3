import { plainPaint } from '../../../../reports/terminal/paint.ts';
import { failureDetails, failureTitle, packageLines } from './test-lines.ts';
import { isUnbuilt, testVerdict } from './test-verdict.ts';
import { resultOf } from '../../../../reports/verdict/verdict.ts';
import type { PackageResult, TestFailure, TestOutcome, TestResult } from './test-results.ts';

/** A line of `go test -json`, as `go doc test2json` describes it. */
export interface TestEvent {
  readonly Action: 'start' | 'run' | 'output' | 'pass' | 'fail' | 'skip';
  readonly Package: string;
  readonly Test?: string;
  readonly Output?: string;
  /** Set for the lines with which Go frames a test. The lines of `t.Error` are not told apart from other output. */
  readonly OutputType?: 'frame';
  /** In seconds of real time. */
  readonly Elapsed?: number;
  /** On the last event of a package that cannot be built: the `ImportPath` of the events with the errors. */
  readonly FailedBuild?: string;
  /** Lockstep's own field, on the last event of a package: whether it has tests, and each has a verdict. */
  readonly Complete?: boolean;
  /** Lockstep's own field, on the last event of a test. */
  readonly Lockstep?: Omit<TestResult, 'name' | 'shown' | 'failures' | 'realMs'> & {
    readonly hash: string;
    readonly processors: number;
    readonly failures: readonly FailureField[];
  };
}

type FailureField = Omit<TestFailure, 'shown'> &
  Omit<Extract<TestOutcome, { kind: 'failed' }>, 'kind' | 'details'> & { readonly hash: string };

/** A line of `go test -json` about a build, as `go help buildjson` describes it. */
export interface BuildEvent {
  readonly ImportPath: string;
  readonly Action: 'build-output' | 'build-fail';
  readonly Output?: string;
}

/** Go's tools know no test that is not run, so they get it as a skipped one. */
const ACTIONS = { passed: 'pass', failed: 'fail', skipped: 'skip', 'not-run': 'skip' } as const;

const PACKAGE_ACTIONS = {
  passed: 'pass',
  violated: 'fail',
  incomplete: 'fail',
  interrupted: 'fail',
  vacuous: 'skip',
} as const;

/** The events of a package. Each test has the output of one run, and its subtests have no events of their own. */
export function testEvents(
  result: PackageResult,
  requiresComplete = false,
): readonly (TestEvent | BuildEvent)[] {
  const { importPath: Package, realMs } = result;
  const verdict = testVerdict([result]);
  const Action = isUnbuilt([result]) ? 'fail' : PACKAGE_ACTIONS[resultOf(verdict, requiresComplete)];
  const lines = packageLines(result, plainPaint);
  const build = result.kind === 'not-built' ? buildEvents(Package, result.errors) : [];
  const failedBuild = build[0] && { FailedBuild: build[0].ImportPath };
  return [
    ...build,
    { Action: 'start', Package },
    ...(result.kind === 'tested' ? result.tests.flatMap((test) => eventsOfTest(Package, test)) : []),
    ...(result.kind === 'tested' ? lines.slice(-1) : lines).map((line) => ({ ...outputOf(line), Package })),
    { Action, Package, Elapsed: Math.round(realMs) / 1000, ...failedBuild, Complete: verdict.isComplete },
  ];
}

/** The compiler names what it could not build in a heading. That may be a dependency, or the package with its tests. */
function buildEvents(importPath: string, errors: string): readonly BuildEvent[] {
  const [, ImportPath = importPath] = /^# (.+)$/m.exec(errors) ?? [];
  return [
    ...errors
      .split('\n')
      .map((line) => ({ ImportPath, Action: 'build-output' as const, Output: `${line}\n` })),
    { ImportPath, Action: 'build-fail' },
  ];
}

function failureFields({ seeds, replay, shown: { outcome, hash } }: TestFailure): readonly FailureField[] {
  if (outcome.kind !== 'failed') return [];
  const { failure, summary, line } = outcome;
  return [{ failure, summary, ...(line !== undefined && { line }), seeds, replay, hash }];
}

function eventsOfTest(Package: string, test: TestResult): readonly TestEvent[] {
  const { name: Test, shown, failures, realMs, ...rest } = test;
  const lines = [
    ...shown.output.filter((line) => line !== 'PASS' && line !== 'FAIL'),
    ...(test.status === 'failed' ? [failureTitle(test), ...failureDetails(test)] : []),
    ...(test.cause === undefined ? [] : [`--- NOT RUN (${test.cause}): ${Test}`]),
  ];
  const end = {
    Elapsed: Math.round(realMs) / 1000,
    Lockstep: {
      ...rest,
      hash: shown.hash,
      processors: shown.processors,
      failures: failures.flatMap(failureFields),
    },
  };
  return [
    { Action: 'run', Package, Test },
    ...lines.map((line) => ({ ...outputOf(line), Package, Test })),
    { Action: ACTIONS[test.status], Package, Test, ...end },
  ];
}

const FRAME = /^(?:=== (?:RUN|PAUSE|CONT|NAME) |\s*--- (?:PASS|FAIL|SKIP): )/;

function outputOf(line: string): Pick<TestEvent, 'Action' | 'Output' | 'OutputType'> {
  return { Action: 'output', Output: `${line}\n`, ...(FRAME.test(line) && { OutputType: 'frame' }) };
}
