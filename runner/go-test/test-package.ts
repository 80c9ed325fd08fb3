import type { TestResult, TestRun } from '../../reports/go-test/test-results.ts';
import { CommandError } from '../host/command-error.ts';
import type { Progress } from '../host/progress.ts';
import { listTests } from './list-tests.ts';
import { runNatively } from './native-run.ts';
import { neededPredecessors, passesSometimes } from './predecessors.ts';
import { TestProgress } from './test-progress.ts';
import { replayCommandOf, runPatternOf } from './test-request.ts';
import { MAIN, passes, runTest, settingsOf } from './test-runs.ts';
import type { BuiltPackage, RunningPackage, Test } from './test-runs.ts';
import { TestTally } from './test-tally.ts';

/** The fields of a failure that is not caused by what the simulation lacks. */
const REAL_FAILURE = { status: 'failed', cause: undefined } as const;

/**
 * Runs each selected test of a package with each seed, in a process of its own. A test that passes only after earlier ones
 * shares its process with those. After `forMs`, it starts no further seed, but every test gets the first.
 * Before it throws, `onCutShort` receives the results so far, if there are any.
 *
 * @throws {CommandError} if it is interrupted, a failure does not repeat, or Lockstep itself fails
 */
export async function testPackage(
  built: BuiltPackage,
  forMs: number | null,
  onCutShort: (results: readonly TestResult[]) => void,
): Promise<readonly TestResult[]> {
  const running = { ...built, progress: new TestProgress(built.host) };
  let tests: readonly Test[] = [];
  try {
    tests = await listTests(running);
    const deadline = forMs === null ? null : built.host.clock() + forMs;
    if (!tests.some(({ name }) => name === MAIN))
      do await runSeeds(running, tests, deadline);
      while (await restartDependentTests(running, tests));
    const results: TestResult[] = [];
    for (const test of tests) {
      const result = await resultOf(running, test);
      if (result !== null) results.push(result);
    }
    return results;
  } catch (error) {
    running.progress.end();
    const soFar = tests.flatMap((test) => talliedResultOf(built, test) ?? []);
    if (soFar.length > 0) onCutShort(soFar);
    throw error;
  } finally {
    running.progress.end();
  }
}

/** Runs the seeds that the tests have not started yet. */
async function runSeeds(
  built: RunningPackage,
  tests: readonly Test[],
  deadline: number | null,
): Promise<void> {
  const { request, host, pool, interrupt, progress } = built;
  const { seeds, keepsOutput, failsFast } = request;
  const rounds = 'only' in seeds ? 1 : seeds.to - seeds.from + 1;
  const began = host.clock();
  const isFinal = ({ tally }: Test): boolean => tally.isOver && tally.result()?.status === 'failed';
  function* pending(): Generator<readonly [Test, number]> {
    for (let round = 0; round < rounds && tests.some(({ tally }) => !tally.isOver); round += 1)
      for (const test of tests) {
        if (
          (round > 0 && deadline !== null && host.clock() >= deadline) ||
          (failsFast && tests.some(isFinal))
        )
          return;
        if (test.tally.isOver || test.started > round) continue;
        test.started += 1;
        yield [test, round];
      }
  }
  const left = tests.reduce((sum, { tally, started }) => sum + (tally.isOver ? 0 : rounds - started), 0);
  const plan = {
    total: Number.isFinite(rounds) ? left : null,
    forMs: deadline === null ? null : Math.max(1, deadline - began),
    what: `runs of ${built.target}`,
    atMost: true,
  };
  const queue = pending();
  let [done, failures] = [0, 0];
  // An error in one of these loops closes the queue for all.
  const work = async (update: Progress['update']): Promise<void> => {
    for (const [test, round] of queue) {
      const seed = 'only' in seeds ? seeds.only : seeds.from + round;
      const run = await runTest(built, test, seed, keepsOutput && round === 0);
      test.tally.add(round, run);
      [done, failures] = [done + 1, failures + Number(run.outcome.kind === 'failed')];
      update({ done, failures, elapsedMs: host.clock() - began });
      await interrupt.yieldNow({ now: run.virtualMicros, events: 0 });
    }
  };
  await progress.measure(plan, (update) =>
    Promise.all(Array.from({ length: pool.size }, () => work(update))),
  );
}

/** Gives each test that fails only for lack of earlier ones a new start after those. Returns whether there is one. */
async function restartDependentTests(built: RunningPackage, tests: readonly Test[]): Promise<boolean> {
  const earlier: Test[] = [];
  let hasRestarted = false;
  for (const test of tests) {
    if (test.predecessors === null && test.tally.mayLackSetup) {
      const needed = await neededPredecessors(
        earlier,
        test.tally.result()?.failedSeeds ?? [],
        (predecessors, seed) => passes(built, { ...test, predecessors }, seed),
      );
      test.predecessors = needed ?? [];
      if (needed !== null) {
        test.tally = new TestTally(built.request.failsFast);
        test.started = 0;
        hasRestarted = true;
      }
    }
    if (test.tally.canPrecede || (test.predecessors ?? []).length > 0) earlier.push(test);
  }
  return hasRestarted;
}

/** The result of a test's runs, without the further runs that confirm it. */
function talliedResultOf(built: BuiltPackage, test: Test): TestResult | null {
  const tallied = test.tally.result();
  if (tallied === null) return null;
  const run = {
    target: built.target,
    pattern: test.pattern,
    seed: tallied.shown.seed,
    go: built.build.version,
  };
  const replay = replayCommandOf(settingsOf(built, test), run);
  const after = (test.predecessors ?? []).map((each) => each.name);
  return { ...tallied, name: test.name, replay, ...(after.length > 0 && { after }) };
}

async function resultOf(built: RunningPackage, test: Test): Promise<TestResult | null> {
  const { request, host, interrupt } = built;
  const { name, pattern, tally } = test;
  const tallied = talliedResultOf(built, test);
  if (tallied === null) return null;
  // A test that passes with any seed does not need what it lacks. The replay of its failure must fail too.
  const isFlaky =
    name !== MAIN &&
    tally.mayBeFlaky &&
    (await passesSometimes(tallied.failedSeeds, (seed) => passes(built, test, seed)));
  const found = isFlaky ? { ...tallied, ...REAL_FAILURE } : tallied;
  const settings = settingsOf(built, test);
  const shown =
    found.status === 'failed' && name !== MAIN ? await repeated(built, test, found.shown) : found.shown;
  const result = { ...found, shown };
  if (!request.runsNatively || found.failedSeeds.length < found.runs) return result;
  const selected = { importPath: built.testPackage.importPath, pattern: runPatternOf(settings, pattern) };
  const native = await runNatively(request, selected, host, interrupt);
  // What the simulation lacks is not the cause of a failure that also happens without it.
  return { ...result, ...native, ...(native.native === 'failed' && REAL_FAILURE) };
}

/** Repeats a failed run, to check that its command will replay it, and to get its output. */
async function repeated(built: RunningPackage, test: Test, run: TestRun): Promise<TestRun> {
  const { outcome, seed, hash } = run;
  const isSlow = outcome.kind === 'failed' && outcome.failure === 'runaway';
  if (isSlow || 'only' in built.request.seeds) return run;
  const again = await runTest(built, test, seed, built.request.keepsOutput);
  if (again.hash === hash) return again;
  throw new CommandError(
    'nondeterminism',
    `${test.name} with seed ${seed} has had the hash ${hash}, and then ${again.hash}`,
    {
      notes: ['If no file of the module has changed meanwhile, this is a bug in Lockstep.'],
    },
  );
}
