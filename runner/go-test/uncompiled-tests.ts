import type { TestResult, TestRun } from '../../reports/go-test/test-results.ts';
import { withNativeRun } from './native-run.ts';
import { alternativesOf } from './run-patterns.ts';
import { sharedFlags } from './test-request.ts';
import type { RequestedPackage } from './test-runs.ts';
import { shellQuote } from '../../reports/index.ts';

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
  failurePosition: null,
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
    const result = { name, cause: CAUSE, runs: 0, failedSeeds: [], shown, replay, realMs: 0 };
    results.push(await withNativeRun(requested, { ...result, status: 'not-run' }));
  }
  return results;
}

/**
 * The value of `-run` for one test; null if the patterns leave it out. There may be no binary that could apply them, so a
 * pattern that JavaScript cannot read leaves out nothing.
 */
export function patternFor(name: string, { run, skip }: { run: string; skip: string | null }): string | null {
  const skipping = skip === null ? [] : alternativesOf(skip);
  if (skipping.some(({ tests, subtests }) => subtests === '' && matches(tests, name) === true)) return null;
  const selecting = alternativesOf(run).filter(({ tests }) => matches(tests, name) !== false);
  return selecting.map(({ subtests }) => `^${name}$${subtests}`).join('|') || null;
}

/** Returns null for a syntax that only Go has. The flag `u` refuses such a pattern instead of misreading it. */
function matches(pattern: string, name: string): boolean | null {
  try {
    return new RegExp(pattern, 'u').test(name);
  } catch {
    return null;
  }
}
