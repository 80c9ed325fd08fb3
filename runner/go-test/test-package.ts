import type { GoBuild } from '../../programs/go/compile/build.ts';
import type { TestPackage } from '../../programs/go/tests/test-packages.ts';
import type { TestResult, TestRun } from '../../reports/go-test/test-results.ts';
import type { Seed } from '../../reports/index.ts';
import { CommandError, asCommandError } from '../host/command-error.ts';
import type { Host } from '../host/host.ts';
import type { Interrupt } from '../host/interrupt.ts';
import { runNatively } from './native-run.ts';
import { alternativesOf } from './run-patterns.ts';
import type { TestPool } from './test-job.ts';
import { binaryArguments, replayCommandOf } from './test-request.ts';
import type { GoTestRequest } from './test-request.ts';
import { TestTally } from './test-tally.ts';

/** The functions that `go test` runs without `-bench`. */
const TEST_NAME = /^(?:Test|Fuzz|Example)[\p{L}\p{N}_]*$/u;

/** The name under which a failure outside all tests is reported. */
const MAIN = 'TestMain';

/** A package whose tests are built, and what runs them. */
export interface BuiltPackage {
  readonly request: GoTestRequest;
  readonly testPackage: TestPackage;
  /** How a command names the package. */
  readonly target: string;
  readonly build: GoBuild;
  readonly pool: TestPool;
  readonly host: Host;
  readonly interrupt: Interrupt;
}

interface Test {
  readonly name: string;
  /** The value of `-run` that selects it alone. */
  readonly pattern: string;
  readonly tally: TestTally;
}

/**
 * Runs each selected test of a package with each seed, in a process of its own. After `forMs`, it starts no further seed,
 * but every test gets the first.
 *
 * @throws {CommandError} if it is interrupted, a failure does not repeat, or Lockstep itself fails
 */
export async function testPackage(built: BuiltPackage, forMs: number | null): Promise<readonly TestResult[]> {
  const tests = await listTests(built);
  if (!tests.some(({ name }) => name === MAIN)) await runSeeds(built, tests, forMs);
  const results: TestResult[] = [];
  for (const test of tests) {
    const result = await resultOf(built, test);
    if (result !== null) results.push(result);
  }
  return results;
}

function runOnce(
  built: BuiltPackage,
  name: string | null,
  selection: string,
  seed: Seed,
  keepsOutput: boolean,
): Promise<TestRun> {
  const { request, build, testPackage: folders, pool } = built;
  const { env, timeout, checksLeaks } = request;
  const invocation = {
    name,
    seed,
    args: [selection, ...binaryArguments(request)],
    env,
    timeout,
    checksLeaks,
  };
  const activity = `${name ?? MAIN} of ${folders.importPath} with seed ${seed}`;
  return pool.run({ build, folders, invocation, keepsOutput }, activity).catch((error: unknown) => {
    throw asCommandError(error).withNote(`That was in ${activity}.`);
  });
}

/** Asks the binary for the tests that `-run` selects. If it fails even then, the only test is that failure. */
async function listTests(built: BuiltPackage): Promise<readonly Test[]> {
  const { run, seeds, failsFast } = built.request;
  const patterns = new Map<string, string[]>();
  for (const { tests, subtests } of alternativesOf(run)) {
    const seed = 'only' in seeds ? seeds.only : seeds.from;
    const listing = await runOnce(built, null, `-test.list=${tests || '.'}`, seed, true);
    const refusal = listing.output.find((line) =>
      /^(?:testing: invalid regexp|flag provided but not)/.test(line),
    );
    if (refusal !== undefined) throw new CommandError('usage', refusal.replace('-test.list', '-run'));
    if (listing.outcome.kind !== 'passed') {
      const tally = new TestTally(failsFast);
      tally.add(0, listing);
      return [{ name: MAIN, pattern: run || '.', tally }];
    }
    for (const name of listing.output.filter((line) => TEST_NAME.test(line) && line !== MAIN))
      patterns.set(name, [...(patterns.get(name) ?? []), `^${name}$${subtests}`]);
  }
  return Array.from(patterns, ([name, own]) => ({
    name,
    pattern: own.join('|'),
    tally: new TestTally(failsFast),
  }));
}

async function runSeeds(built: BuiltPackage, tests: readonly Test[], forMs: number | null): Promise<void> {
  const { request, host, pool, interrupt } = built;
  const { seeds, keepsOutput, failsFast } = request;
  const rounds = 'only' in seeds ? 1 : seeds.to - seeds.from + 1;
  const began = host.clock();
  const isFinal = ({ tally }: Test): boolean => tally.isOver && tally.result()?.status === 'failed';
  function* pending(): Generator<readonly [Test, number]> {
    for (let round = 0; round < rounds && tests.some(({ tally }) => !tally.isOver); round += 1)
      for (const test of tests) {
        if (
          (round > 0 && forMs !== null && host.clock() - began >= forMs) ||
          (failsFast && tests.some(isFinal))
        )
          return;
        if (!test.tally.isOver) yield [test, round];
      }
  }
  const total = Number.isFinite(rounds) ? rounds * tests.length : null;
  const progress = host.progress.work({ total, forMs, what: `runs of ${built.target}`, atMost: true });
  const queue = pending();
  let [done, failures] = [0, 0];
  // An error in one of these loops closes the queue for all.
  const work = async (): Promise<void> => {
    for (const [{ name, pattern, tally }, round] of queue) {
      const seed = 'only' in seeds ? seeds.only : seeds.from + round;
      const run = await runOnce(built, name, `-test.run=${pattern}`, seed, keepsOutput && round === 0);
      tally.add(round, run);
      [done, failures] = [done + 1, failures + Number(run.outcome.kind === 'failed')];
      progress.update({ done, failures, elapsedMs: host.clock() - began });
      await interrupt.yieldNow({ now: run.virtualMicros, events: 0 });
    }
  };
  await Promise.all(Array.from({ length: pool.size }, work)).finally(() => progress.end());
}

async function resultOf(built: BuiltPackage, { name, pattern, tally }: Test): Promise<TestResult | null> {
  const {
    request,
    target,
    host,
    interrupt,
    testPackage: { importPath },
  } = built;
  const found = tally.result();
  if (found === null) return null;
  const replay = replayCommandOf(request, target, pattern, found.shown.seed);
  const shown =
    found.status === 'failed' && name !== MAIN
      ? await repeated(built, name, pattern, found.shown)
      : found.shown;
  const result = { ...found, name, replay, shown };
  if (!request.runsNatively || found.failedSeeds.length < found.runs) return result;
  const native = await runNatively(request, { importPath, pattern }, host, interrupt);
  // What the simulation lacks is not the cause of a failure that also happens without it.
  return native === 'failed'
    ? { ...result, native, status: 'failed', cause: undefined }
    : { ...result, native };
}

/** Repeats a failed run, to check that its command will replay it, and to get its output. */
async function repeated(built: BuiltPackage, name: string, pattern: string, run: TestRun): Promise<TestRun> {
  const { outcome, seed, hash } = run;
  const isSlow = outcome.kind === 'failed' && outcome.failure === 'runaway';
  if (isSlow || 'only' in built.request.seeds) return run;
  const again = await runOnce(built, name, `-test.run=${pattern}`, seed, built.request.keepsOutput);
  if (again.hash === hash) return again;
  throw new CommandError(
    'nondeterminism',
    `${name} with seed ${seed} has had the hash ${hash}, and then ${again.hash}`,
    {
      notes: ['If no file of the module has changed meanwhile, this is a bug in Lockstep.'],
    },
  );
}
