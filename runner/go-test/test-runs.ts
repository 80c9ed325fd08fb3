import type { GoBuild } from '../../programs/go/compile/build.ts';
import type { TestPackage } from '../../programs/go/tests/test-packages.ts';
import type { TestRun } from '../../reports/go-test/test-results.ts';
import type { Seed } from '../../reports/index.ts';
import { asCommandError } from '../host/command-error.ts';
import type { Host } from '../host/host.ts';
import type { Interrupt } from '../host/interrupt.ts';
import { patternOf } from './predecessors.ts';
import type { TestPool } from './test-job.ts';
import type { TestProgress } from './test-progress.ts';
import { binaryArguments, runPatternOf } from './test-request.ts';
import type { GoTestRequest, TestSettings } from './test-request.ts';
import type { TestTally } from './test-tally.ts';

/** The name under which a failure outside all tests is reported. */
export const MAIN = 'TestMain';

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

/** A package whose tests are running. */
export interface RunningPackage extends BuiltPackage {
  readonly progress: TestProgress;
}

/** A selected test, and how far it has come. */
export interface Test {
  readonly name: string;
  /** The value of `-run` that selects it alone. */
  readonly pattern: string;
  /** The earlier tests that run in its process; null until it is known whether it needs any. */
  predecessors: readonly Test[] | null;
  tally: TestTally;
  /** The number of seeds that have been started. */
  started: number;
}

/** Runs the test binary once. `name` is null if `selection` only lists the tests. */
export function runOnce(
  built: RunningPackage,
  name: string | null,
  selection: string,
  seed: Seed,
  keepsOutput: boolean,
): Promise<TestRun> {
  const { request, build, testPackage: folders, pool, progress } = built;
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
  return progress
    .watch({ test: name, activity }, () => pool.run({ build, folders, invocation, keepsOutput }, activity))
    .catch((error: unknown) => {
      throw asCommandError(error).withNote(`That was in ${activity}.`);
    });
}

/** Runs a test with a seed, after its predecessors. */
export function runTest(
  built: RunningPackage,
  test: Test,
  seed: Seed,
  keepsOutput: boolean,
): Promise<TestRun> {
  const pattern = runPatternOf(settingsOf(built, test), test.pattern);
  return runOnce(built, test.name, `-test.run=${pattern}`, seed, keepsOutput);
}

/** Whether a test itself passes with a seed, even if a flaky one before it fails. */
export async function passes(built: RunningPackage, test: Test, seed: Seed): Promise<boolean> {
  const run = await runTest(built, test, seed, true);
  await built.interrupt.yieldNow({ now: run.virtualMicros, events: 0 });
  return run.output.some((line) => line.includes(`--- PASS: ${test.name} (`));
}

/** The settings of the command that runs a test with its predecessors. */
export function settingsOf({ request }: BuiltPackage, { predecessors }: Test): TestSettings {
  return { ...request, companions: request.companions ?? (patternOf(predecessors ?? []) || null) };
}
