import { plainPaint } from '../terminal/paint.ts';
import { failureDetails, failureTitle, packageLines } from './test-lines.ts';
import { isUnbuilt, testVerdict } from './test-verdict.ts';
import { resultOf } from '../verdict/verdict.ts';
import type { PackageResult, TestResult } from './test-results.ts';

/** A line of `go test -json`, as `go doc test2json` describes it. */
export interface TestEvent {
  readonly Action: 'start' | 'run' | 'output' | 'pass' | 'fail' | 'skip';
  readonly Package: string;
  readonly Test?: string;
  readonly Output?: string;
  /** In seconds of real time. */
  readonly Elapsed?: number;
  /** Lockstep's own field, on the last event of a package: whether it has tests, and each has a verdict. */
  readonly Complete?: boolean;
  /** Lockstep's own field, on the last event of a test. */
  readonly Lockstep?: Omit<TestResult, 'name' | 'shown' | 'realMs'> & {
    readonly hash: string;
    readonly processors: number;
  };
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
export function testEvents(result: PackageResult, requiresComplete = false): readonly TestEvent[] {
  const { importPath: Package, realMs } = result;
  const verdict = testVerdict([result]);
  const Action = isUnbuilt([result]) ? 'fail' : PACKAGE_ACTIONS[resultOf(verdict, requiresComplete)];
  const lines = packageLines(result, plainPaint);
  return [
    { Action: 'start', Package },
    ...(result.kind === 'tested' ? result.tests.flatMap((test) => eventsOfTest(Package, test)) : []),
    ...(result.kind === 'tested' ? lines.slice(-1) : lines).map((line) => ({ ...outputOf(line), Package })),
    { Action, Package, Elapsed: Math.round(realMs) / 1000, Complete: verdict.isComplete },
  ];
}

function eventsOfTest(Package: string, test: TestResult): readonly TestEvent[] {
  const { name: Test, shown, realMs, ...rest } = test;
  const lines = [
    ...shown.output.filter((line) => line !== 'PASS' && line !== 'FAIL'),
    ...(test.status === 'failed' ? [failureTitle(test), ...failureDetails(test)] : []),
    ...(test.cause === undefined ? [] : [`--- NOT RUN (${test.cause}): ${Test}`]),
  ];
  const end = {
    Elapsed: Math.round(realMs) / 1000,
    Lockstep: { ...rest, hash: shown.hash, processors: shown.processors },
  };
  return [
    { Action: 'run', Package, Test },
    ...lines.map((line) => ({ ...outputOf(line), Package, Test })),
    { Action: ACTIONS[test.status], Package, Test, ...end },
  ];
}

function outputOf(line: string): Pick<TestEvent, 'Action' | 'Output'> {
  return { Action: 'output', Output: `${line}\n` };
}
