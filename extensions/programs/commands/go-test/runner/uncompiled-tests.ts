import type { TestResult, TestRun } from '../../../go/test-reports/test-results.ts';
import { withNativeRun } from './native-run.ts';
import { patternFor } from './run-patterns.ts';
import { sharedFlags } from './test-request.ts';
import type { RequestedPackage } from './test-runs.ts';
import { shellQuote } from '../../../../../reports/index.ts';

const CAUSE = "its file needs cgo, or this machine's processor or system";

/** What stands for the run of a test that has had none. */
const NO_RUN: Omit<TestRun, 'selection'> = {
  seed: 0,
  outcome: { kind: 'stopped', cause: CAUSE },
  output: [],
  refused: [],
  lacks: [],
  schedule: '',
  processors: 0,
  companions: 0,
  failurePositions: [],
  stalls: [],
  cost: 0,
  switches: [],
  virtualMicros: 0,
  realMs: 0,
  hash: '',
};

/** The results of the selected tests that `go test` runs on this machine, and that are not among `compiled`. */
export async function uncompiledResults(
  requested: RequestedPackage,
  compiled: readonly string[],
): Promise<readonly TestResult[]> {
  const { request, testPackage, target } = requested;
  const results: TestResult[] = [];
  for (const name of testPackage.nativeTests) {
    const run = compiled.includes(name) ? null : patternFor(name, request);
    if (run === null) continue;
    const shown = { ...NO_RUN, selection: { run, skip: request.skip, isShared: false } };
    const folder = request.folder === '.' ? [] : ['-C', request.folder];
    const words = [...folder, target, '-run', run, ...sharedFlags(request)];
    const replay = `go test ${words.map(shellQuote).join(' ')}`;
    const result = { name, cause: CAUSE, runs: 0, failedSeeds: [], failures: [], shown, replay, realMs: 0 };
    results.push(await withNativeRun(requested, { ...result, status: 'not-run' }));
  }
  return results;
}
