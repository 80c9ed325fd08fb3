import { COST_OF_LOADING } from '../../../go/tests/run-cost.ts';
import type { TestFailure, TestResult, TestRun } from '../../../go/test-reports/test-results.ts';
import { CommandError } from '../../../../../runner/host/command-error.ts';
import { CostLedger } from './cost-ledger.ts';
import { passesSometimes } from './dependent-tests.ts';
import { listTests } from './list-tests.ts';
import { withNativeRun } from './native-run.ts';
import { patternFor } from './run-patterns.ts';
import { FEW_SEEDS } from './seed-budget.ts';
import type { PackageBudget } from './seed-budget.ts';
import { SeedRounds } from './seed-rounds.ts';
import type { NamedRun } from './shared-process.ts';
import { TestProgress } from './test-progress.ts';
import { replayCommandOf } from './test-request.ts';
import { MAIN, passesAlone, runAlone, runShared, waitsAfter } from './test-runs.ts';
import type { BuiltPackage, Explanation, RunningPackage, Test } from './test-runs.ts';
import { TestTally, isRepeatable } from './test-tally.ts';
import type { TalliedResult } from './test-tally.ts';
import { uncompiledResults } from './uncompiled-tests.ts';

/** A result, and its test; null for a failure outside all tests. */
interface Tallied {
  readonly test: Test | null;
  readonly result: TestResult;
}

/**
 * Runs each selected test of a package with each seed. `forMs` or the budget can end that early, but every test gets the
 * first seed. Before it throws, `onCutShort` receives the results so far, if there are any.
 *
 * @throws {CommandError} if it is interrupted, a failure does not repeat, or Lockstep itself fails
 */
export async function testPackage(
  built: BuiltPackage,
  { forMs, budget }: { readonly forMs: number | null; readonly budget: PackageBudget | null },
  onCutShort: (results: readonly TestResult[]) => void,
): Promise<readonly TestResult[]> {
  const ledger = new CostLedger();
  ledger.overhead.cost += COST_OF_LOADING;
  const running = { ...built, progress: new TestProgress(built.host), account: ledger.overhead };
  let tallied = (): readonly Tallied[] => [];
  try {
    const listing = await listTests(running);
    if ('failure' in listing) {
      const results = outsideResults(built, [listing.failure], 1);
      return await Promise.all(results.map(({ result }) => withNativeRun(built, result)));
    }
    const { tests, compiled } = listing;
    const rounds = new SeedRounds(running, tests, ledger, forMs === null ? null : built.host.clock() + forMs);
    tallied = () => talliedResults(built, tests, rounds);
    await rounds.run(budget);
    const results = await confirmed(running, tallied());
    return [...results, ...(await uncompiledResults(built, compiled))];
  } catch (error) {
    running.progress.end();
    const soFar = tallied().map(({ result }) => result);
    if (soFar.length > 0) onCutShort(soFar);
    throw error;
  } finally {
    budget?.spend(ledger.spending.all);
    running.progress.end();
  }
}

/** The results of the runs so far, without the further runs that confirm them. */
function talliedResults(built: BuiltPackage, tests: readonly Test[], rounds: SeedRounds): readonly Tallied[] {
  const own = tests.flatMap((test, at): readonly Tallied[] => {
    const tallied = test.tally.result();
    if (tallied === null) return [];
    const result = withReplays(tallied, (run) => {
      const { selection } = run;
      const settings = selection.isShared ? { companions: selection.run, skip: selection.skip } : {};
      return replayOf({ ...built, request: { ...built.request, ...settings } }, test.pattern, run);
    });
    const after = test.needsOthers && { after: selectedNames(tests.slice(0, at), tallied.shown.selection) };
    const isExpensive = test.maxSeeds < FEW_SEEDS && !test.tally.isOver;
    return [{ test, result: { ...result, name: test.name, ...after, ...(isExpensive && { isExpensive }) } }];
  });
  const failures = [...rounds.outside].sort(([a], [b]) => a - b).flatMap(([, run]) => run ?? []);
  return [...own, ...outsideResults(built, failures, rounds.outside.size)];
}

function selectedNames(tests: readonly Test[], selection: TestRun['selection']): readonly string[] {
  return tests.map(({ name }) => name).filter((name) => patternFor(name, selection) !== null);
}

/** The result for what has gone wrong outside all tests in some of `runs` processes; none if nothing has. */
function outsideResults(built: BuiltPackage, failures: readonly TestRun[], runs: number): readonly Tallied[] {
  const tally = new TestTally(false);
  for (const [at, run] of failures.entries()) tally.add(at, run);
  const tallied = tally.result();
  if (tallied === null) return [];
  const result = withReplays(tallied, (shown) => {
    const { run, skip } = shown.selection;
    return replayOf({ ...built, request: { ...built.request, skip } }, run, shown);
  });
  return [{ test: null, result: { ...result, runs, name: MAIN } }];
}

function withReplays(tallied: TalliedResult, commandOf: (run: TestRun) => string): Omit<TestResult, 'name'> {
  const failures = tallied.failures.map((failure) => ({ ...failure, replay: commandOf(failure.shown) }));
  return { ...tallied, failures, replay: commandOf(tallied.shown) };
}

function replayOf({ request, target, build }: BuiltPackage, pattern: string, { seed }: TestRun): string {
  return replayCommandOf(request, { target, pattern, seed, go: build.version });
}

/** Makes the further runs that decide or explain each result. */
async function confirmed(built: RunningPackage, all: readonly Tallied[]): Promise<readonly TestResult[]> {
  const repeat = repeaterOf(built, all);
  const results: TestResult[] = [];
  for (const { test, result } of all) {
    // A test that passes with any seed does not need what it lacks. The replay of its failure must fail too.
    const isFlaky =
      test?.tally.mayBeFlaky === true &&
      (await passesSometimes(result.failedSeeds, (seed) => passesAlone(built, test, seed)));
    const found = isFlaky ? { ...result, status: 'failed' as const, cause: undefined } : result;
    const failures: TestFailure[] = [];
    for (const failure of found.failures)
      failures.push(
        found.status === 'failed' ? { ...failure, shown: await repeat(test, failure.shown) } : failure,
      );
    results.push(
      await withNativeRun(built, { ...found, failures, shown: failures[0]?.shown ?? found.shown }),
    );
  }
  return results;
}

/**
 * Returns the function that repeats a failed run, to check that its command will replay it, and to get its output and its
 * last switches. A shared process is repeated once for all its failures.
 */
function repeaterOf(
  built: RunningPackage,
  all: readonly Tallied[],
): (test: Test | null, failed: TestRun) => Promise<TestRun> {
  const { keepsOutput } = built.request;
  const processes = new Map<string, readonly NamedRun[]>();
  const keyOf = ({ seed, selection }: TestRun): string => JSON.stringify([seed, selection]);
  const failed = all.flatMap(({ test, result }) => result.failures.map(({ shown }) => ({ test, shown })));
  const rerun = async (test: Test | null, shown: TestRun): Promise<TestRun | undefined> => {
    const { seed, selection } = shown;
    const same = failed.filter((each) => keyOf(each.shown) === keyOf(shown));
    const explain = async (): Promise<Explanation> => ({
      failures: same.flatMap((each) => each.shown.failurePositions),
      usualWaits: await usualWaitsOf(built, same),
    });
    if (test !== null && !selection.isShared)
      return runAlone(built, test, seed, keepsOutput, await explain());
    const names = same.flatMap((each) => each.test?.name ?? []);
    const runs =
      processes.get(keyOf(shown)) ??
      (await runShared(built, names, selection, seed, keepsOutput, await explain()));
    processes.set(keyOf(shown), runs);
    return runs.find(({ name }) => name === (test?.name ?? null))?.run;
  };
  return async (test, shown) => {
    const { seed, hash } = shown;
    if (!isRepeatable(shown)) return shown;
    const again = await rerun(test, shown);
    if (again?.hash === hash) return again;
    throw new CommandError(
      'nondeterminism',
      `${test?.name ?? MAIN} with seed ${seed} has had the hash ${hash}, and then ${again?.hash ?? 'no result'}`,
      { notes: ['If no file of the module has changed meanwhile, this is a bug in Lockstep.'] },
    );
  };
}

/** The places at which goroutines still wait after a passing run of the first of these tests that has hung. */
async function usualWaitsOf(
  built: RunningPackage,
  failed: readonly { readonly test: Test | null; readonly shown: TestRun }[],
): Promise<readonly string[]> {
  const hung = failed.find(
    ({ shown: { outcome } }) =>
      outcome.kind === 'failed' && ['deadlock', 'timeout'].includes(outcome.failure),
  )?.test;
  const passed = hung?.tally.firstPassed;
  return hung && passed ? waitsAfter(built, hung, passed.seed) : [];
}
