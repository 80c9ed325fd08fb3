import type { GoBuild } from '../../../go/compile/build.ts';
import type { ProcessResult, Subjects } from '../../../go/tests/running-test.ts';
import type { TestPackage } from '../../../go/tests/test-packages.ts';
import type { TestRun } from '../../../go/test-reports/test-results.ts';
import type { Seed } from '../../../../../reports/index.ts';
import { asCommandError } from '../../../../../runner/host/command-error.ts';
import type { Host } from '../../../../../runner/host/host.ts';
import type { Interrupt } from '../../../../../runner/host/interrupt.ts';
import type { Account } from './cost-ledger.ts';
import { patternFor } from './run-patterns.ts';
import { processorsOf } from './seed-environment.ts';
import type { NamedRun } from './shared-process.ts';
import type { TestPool } from './test-job.ts';
import type { TestProgress } from './test-progress.ts';
import { binaryArguments } from './test-request.ts';
import type { GoTestRequest } from './test-request.ts';
import type { TestTally } from './test-tally.ts';

/** The name under which a failure outside all tests is reported. */
export const MAIN = 'TestMain';

/** A package that a request names. */
export interface RequestedPackage {
  readonly request: GoTestRequest;
  readonly testPackage: TestPackage;
  /** How a command names the package. */
  readonly target: string;
  readonly host: Host;
  readonly interrupt: Interrupt;
}

/** A package whose tests are built, and what runs them. */
export interface BuiltPackage extends RequestedPackage {
  readonly build: GoBuild;
  readonly pool: TestPool;
}

/** A package whose tests are running. */
export interface RunningPackage extends BuiltPackage {
  readonly progress: TestProgress;
  /** What its processes are charged to. */
  readonly account: Account;
}

/** A selected test, and how far it has come. */
export interface Test {
  readonly name: string;
  /** The value of `-run` that selects it alone. */
  readonly pattern: string;
  /** The value of `-run` for its own process, which has the tests of `--with` too. */
  readonly processPattern: string;
  /** Whether it fails alone, so that it runs among the other tests with every seed. */
  needsOthers: boolean;
  tally: TestTally;
  /** The number of seeds that have been started. */
  started: number;
  /** The number of seeds after which the budget has run out for it; Infinity while it has not. */
  maxSeeds: number;
  /** Its share of the cost of each seed's process. */
  readonly costs: number[];
}

/** What a repetition needs to explain the failures of an earlier run. */
export interface Explanation {
  /** The positions of the failures, before which the switches are wanted. */
  readonly failures: readonly number[];
  /** See {@link waitsAfter}. */
  readonly usualWaits: readonly string[];
}

/** One process of the test binary. */
interface Start {
  readonly subjects: Subjects;
  readonly selection: TestRun['selection'];
  /** The argument that selects or lists tests. */
  readonly firstArgument?: string;
  readonly seed: Seed;
  readonly keepsOutput: boolean;
  readonly explanation?: Explanation | undefined;
  readonly listsWaits?: boolean;
}

type Started = Omit<ProcessResult, 'runs'> & { readonly runs: readonly NamedRun[] };

/**
 * Runs a process. If a test fails after its timers were late, and alone it takes that long and passes, the lateness may be
 * the cause. The process then runs again with exact timers. A replay takes the same steps.
 */
async function runProcess(built: RunningPackage, start: Start): Promise<Started> {
  const started = await runOnce(built, start, true);
  const { selection, seed } = start;
  for (const { name, after } of started.delayed) {
    const run = patternFor(name, selection) ?? `^${name}$`;
    const subjects = { kind: 'one', name } as const;
    const alone = { subjects, selection: { ...selection, run, isShared: false }, seed, keepsOutput: true };
    const own = (await runOnce(built, alone, false)).runs[0]?.run;
    if (own !== undefined && hasPassed(name, own) && own.virtualMicros >= after)
      return runOnce(built, start, false);
  }
  return started;
}

async function runOnce(built: RunningPackage, start: Start, delaysTimers: boolean): Promise<Started> {
  const { request, build, testPackage: folders, pool, progress, interrupt } = built;
  const { env, timeout, checksLeaks } = request;
  const {
    subjects,
    selection,
    firstArgument = `-test.run=${selection.run}`,
    seed,
    keepsOutput,
    explanation: { failures, usualWaits } = { failures: [], usualWaits: [] },
    listsWaits = false,
  } = start;
  const args = [firstArgument, ...binaryArguments({ ...request, skip: selection.skip })];
  const processors = processorsOf(seed, env);
  // The repetition of a failure costs more than the original, because it records stacks.
  const limitsCost = request.hasBudget && subjects.kind === 'one' && failures.length === 0;
  const invocation = {
    subjects,
    seed,
    args,
    env,
    processors,
    timeout,
    checksLeaks,
    limitsCost,
    delaysTimers,
    failures,
    usualWaits,
    listsWaits,
  };
  const test = subjects.kind === 'one' ? subjects.name : null;
  const activity = `${test ?? (subjects.kind === 'none' ? MAIN : 'The process for all tests')} of ${folders.importPath} with seed ${seed}`;
  const { runs, realMs, ...names } = await progress
    .watch({ test, activity }, () => pool.run({ build, folders, invocation, keepsOutput }, activity))
    .catch((error: unknown) => {
      throw asCommandError(error).withNote(`That was in ${activity.replace(/^The /, 'the ')}.`);
    });
  built.account.cost += names.cost;
  await interrupt.yieldNow({ now: runs[0]?.run.virtualMicros ?? 0, events: 0 });
  const share = { selection, realMs: realMs / runs.length };
  return { ...names, runs: runs.map((each) => ({ ...each, run: { ...each.run, ...share } })) };
}

/** Starts the binary only to list the tests that match a pattern. */
export function runListing(built: RunningPackage, pattern: string): Promise<Started> {
  const { seeds, run, skip } = built.request;
  return runProcess(built, {
    subjects: { kind: 'none' },
    selection: { run: run || '.', skip, isShared: false },
    firstArgument: `-test.list=${pattern}`,
    seed: 'only' in seeds ? seeds.only : seeds.from,
    keepsOutput: true,
  });
}

/** Runs a test in a process of its own, apart from the tests of `--with`. */
export async function runAlone(
  built: RunningPackage,
  { name, processPattern }: Test,
  seed: Seed,
  keepsOutput: boolean,
  explanation?: Explanation,
): Promise<TestRun> {
  const selection = { run: processPattern, skip: built.request.skip, isShared: false };
  const subjects = { kind: 'one', name } as const;
  const [only] = (await runProcess(built, { subjects, selection, seed, keepsOutput, explanation })).runs;
  if (only === undefined) throw new Error(`the process of ${name} has no result`);
  return only.run;
}

/** Runs the selected tests in one process, and returns the results that it has for `names`. */
export async function runShared(
  built: RunningPackage,
  names: readonly string[],
  selection: TestRun['selection'],
  seed: Seed,
  keepsOutput: boolean,
  explanation?: Explanation,
): Promise<readonly NamedRun[]> {
  const subjects = { kind: 'several', names } as const;
  return (await runProcess(built, { subjects, selection, seed, keepsOutput, explanation })).runs;
}

/** Runs a test alone. If it passes, returns the places at which goroutines still wait at the end of its process. */
export async function waitsAfter(
  built: RunningPackage,
  { name, pattern }: Test,
  seed: Seed,
): Promise<readonly string[]> {
  const selection = { run: pattern, skip: built.request.skip, isShared: false };
  const start = {
    subjects: { kind: 'one', name },
    selection,
    seed,
    keepsOutput: false,
    listsWaits: true,
  } as const;
  const { runs, waits } = await runProcess(built, start);
  return runs[0]?.run.outcome.kind === 'passed' ? waits : [];
}

/** Whether a test itself passes alone with a seed. */
export async function passesAlone(built: RunningPackage, test: Test, seed: Seed): Promise<boolean> {
  return hasPassed(test.name, await runAlone(built, test, seed, true));
}

/** Whether a test itself has passed, even if it leaks or its process fails. The run must have its output. */
export function hasPassed(name: string, run: TestRun | undefined): boolean {
  return (
    run?.outcome.kind === 'passed' || (run?.output ?? []).some((line) => line.includes(`--- PASS: ${name} (`))
  );
}
