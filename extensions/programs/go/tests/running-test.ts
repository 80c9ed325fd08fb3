import { createHash } from 'node:crypto';
import type { TestRun } from '../test-reports/test-results.ts';
import { ImpureProcessError, createWorld } from '../../../../sim/index.ts';
import type { Micros, ProcessTypes, World } from '../../../../sim/index.ts';
import { BoundaryError } from '../../../../platform/programs/boundary-error.ts';
import { createProgramProcess } from '../../runtime/program-process.ts';
import type { GoBuild } from '../compile/build.ts';
import { placeOf } from '../process/goroutines.ts';
import type { GoroutineList } from '../process/goroutines.ts';
import { GoPanic } from '../process/output.ts';
import { processesOf } from '../process/processes.ts';
import { ModuleFiles } from './module-files.ts';
import { sharedOutcomes, soleOutcome } from './process-outcomes.ts';
import type { TrackedOutcome } from './process-outcomes.ts';
import { COST_IF_STOPPED, COST_OF_RUNAWAY, TOO_EXPENSIVE, costOf, isTooExpensive } from './run-cost.ts';
import { SYSTEM_FILES, TEST_BINARY, TEST_ENVIRONMENT, testSpec } from './test-machine.ts';
import type { ProcessEnd } from './test-outcome.ts';
import type { PackageFolders } from './test-packages.ts';
import { TestProcess } from './test-process.ts';
import type { TestProcessOptions } from './test-process.ts';
import type { UnsettledRun } from '../../../../platform/programs/run-driver.ts';

/** The compiled tests of a package. */
export class TestBinary {
  readonly build: GoBuild;
  readonly files: ModuleFiles;
  readonly createProcess: ReturnType<typeof processesOf>;

  constructor(build: GoBuild, folders: PackageFolders) {
    this.build = build;
    this.files = new ModuleFiles(folders);
    this.createProcess = processesOf(build);
  }
}

/** The tests whose results are wanted of a process. They do not affect its run. */
export type Subjects =
  /** The arguments list the tests. */
  | { readonly kind: 'none' }
  /** The process runs for one test, perhaps with companions. */
  | { readonly kind: 'one'; readonly name: string }
  | { readonly kind: 'several'; readonly names: readonly string[] };

/** Everything beside the binary that determines a run and its results. */
export interface TestInvocation extends TestProcessOptions {
  readonly subjects: Subjects;
  /** Whether the run is given up if it costs too much. */
  readonly limitsCost: boolean;
  /** The {@link ProcessResult.waits} of a passing run, which the report of a hang leaves out. */
  readonly usualWaits: readonly string[];
  readonly seed: number | string;
  readonly args: readonly string[];
  readonly env: Readonly<Record<string, string>>;
}

/** What one process of a test binary has shown. */
export interface ProcessResult {
  /** The results of its subjects, and under the name null that of what has happened outside them. */
  readonly runs: readonly {
    readonly name: string | null;
    /** Whether the test has ended the process before the others were done. */
    readonly endsProcess: boolean;
    /** Whether another test of the process had failed before. */
    readonly followsFailure: boolean;
    readonly run: Omit<TestRun, 'realMs' | 'selection'>;
  }[];
  /** All tests of the binary, and those that `-test.list` selects. */
  readonly compiled: readonly string[];
  readonly listed: readonly string[];
  /** See {@link TestRun.cost}. */
  readonly cost: number;
  /** The tests that have not passed after timers were late, and how long each had been running before the first. */
  readonly delayed: readonly { readonly name: string; readonly after: Micros }[];
  /** With `listsWaits`, the places at which goroutines have waited at the exit. */
  readonly waits: readonly string[];
}

/** One process of a test binary, as the only node of a run. The run ends when it exits. */
export class RunningTest implements UnsettledRun {
  readonly hasPrograms = true;
  private readonly binary: TestBinary;
  private readonly invocation: TestInvocation;
  private readonly node: ReturnType<typeof createProgramProcess>;
  private readonly world: World<ProcessTypes>;
  /** Null until the first step. */
  private process: TestProcess | null = null;
  private list: GoroutineList = { goroutines: [], hasTimers: true };
  private isGivenUp = false;

  constructor(binary: TestBinary, invocation: TestInvocation) {
    this.binary = binary;
    this.invocation = invocation;
    const { files: view, build } = binary;
    const { directory } = view;
    const { seed, args } = invocation;
    const code = { digest: build.digest, directory, view, hasAssertions: true, start: () => this.start() };
    const env = { ...TEST_ENVIRONMENT, PWD: directory, ...invocation.env };
    this.node = createProgramProcess(
      () => Promise.resolve(code),
      { file: TEST_BINARY, args, env, files: SYSTEM_FILES, restart: false },
      null,
    );
    this.world = createWorld(testSpec(this.node, seed));
  }

  get view(): World<ProcessTypes>['view'] {
    return this.world.view;
  }

  get unsettled(): boolean {
    return this.world.unsettled;
  }

  settle(): void {
    this.world.settle();
  }

  step(): boolean {
    const { process } = this;
    const isOver = process !== null && (process.isOverdue || process.go.linux.running.hasTerminated);
    this.isGivenUp = !isOver && process !== null && this.costsTooMuch(process);
    if (!isOver && !this.isGivenUp && this.world.step()) return true;
    this.list = this.process?.go.goroutines(this.view.localClock(0)) ?? this.list;
    return false;
  }

  /** Runs the process. `drive` steps it to its end. */
  async run(drive: (test: this) => Promise<void>): Promise<ProcessResult> {
    await this.node.load();
    const stoppedBy = await drive(this).then(() => null, causeOfStop);
    const { process, invocation } = this;
    if (process === null) throw new Error(`the test binary has not started: ${stoppedBy}`);
    process.collectLacks();
    const { tracker, listed } = process;
    const result = this.world.result();
    const violation = process.go.output.crash.length === 0 ? result.violation : null;
    const isRunaway = violation !== null && violation.property !== 'assertions-hold';
    const counted = stoppedBy === null ? costOf(process.go.usage, this.view.events) : COST_IF_STOPPED;
    const cost = isRunaway ? COST_OF_RUNAWAY : counted;
    const hash = createHash('sha256').update(result.hash);
    for (const line of [...tracker.output, ...process.go.output.crash]) hash.update(`${line}\n`);
    const common = {
      seed: invocation.seed,
      processors: invocation.processors,
      virtualMicros: this.view.now,
      cost,
      hash: hash.digest('hex').slice(0, 16),
    };
    const runs = this.outcomes(process, this.isGivenUp ? TOO_EXPENSIVE : stoppedBy).map((each) => ({
      name: each.test === tracker.outside ? null : each.test.name,
      endsProcess: each.endsProcess,
      followsFailure: tracker.followsFailure(each.test),
      run: { ...common, ...this.detailsOf(process, each) },
    }));
    const delayed = [...process.lateTimers.affected].flatMap(([{ name, hasFailed, isUnfinished }, after]) =>
      hasFailed || isUnfinished ? { name, after } : [],
    );
    const waits = invocation.listsWaits ? [...new Set(this.list.goroutines.map(placeOf))] : [];
    return { runs, compiled: [...tracker.tests.keys()], listed, cost, delayed, waits };
  }

  /** A test that has failed runs to its end, so that its replay has the same hash. */
  private costsTooMuch({ go, tracker, progressAt }: TestProcess): boolean {
    const { limitsCost, timeout } = this.invocation;
    const { now, events } = this.view;
    return (
      limitsCost &&
      isTooExpensive(costOf(go.usage, events), now - progressAt, timeout) &&
      [...tracker.tests.values()].every(({ firstFailure }) => firstFailure === null)
    );
  }

  private start(): object {
    const { createProcess, build } = this.binary;
    this.process = new TestProcess(createProcess, build.packages, this.invocation);
    this.process.start();
    return {};
  }

  private outcomes(process: TestProcess, stoppedBy: string | null): readonly TrackedOutcome[] {
    const { tracker, leaks, lateTimers } = process;
    const { subjects, usualWaits } = this.invocation;
    const ended = { tracker, leaks, lateTimers, usualWaits, end: this.endOf(process, stoppedBy) };
    if (subjects.kind === 'none') return [soleOutcome(ended, tracker.outside)];
    // A process that fails in `init` has not announced its tests.
    if (subjects.kind === 'one') return [soleOutcome(ended, tracker.addTest(subjects.name))];
    return sharedOutcomes(
      ended,
      subjects.names.map((name) => tracker.addTest(name)),
    );
  }

  private endOf({ go, leaks, pendingExitCode }: TestProcess, stoppedBy: string | null): ProcessEnd {
    const common = { list: this.list, packages: this.binary.build.packages };
    const virtualMicros = this.view.now - (this.process?.progressAt ?? 0);
    if (leaks.isBeyondFirstRound)
      return {
        ...common,
        virtualMicros,
        stoppedBy: null,
        exitCode: pendingExitCode,
        panic: null,
        violation: null,
      };
    const { crash } = go.output;
    return {
      ...common,
      virtualMicros,
      stoppedBy,
      exitCode: go.linux.running.termination.exitCode ?? null,
      panic: crash.length === 0 ? null : new GoPanic(crash),
      violation: this.world.result().violation,
    };
  }

  private detailsOf(
    process: TestProcess,
    { test, outcome, endsProcess, moment }: TrackedOutcome,
  ): Omit<ProcessResult['runs'][number]['run'], 'seed' | 'processors' | 'virtualMicros' | 'cost' | 'hash'> {
    const { tracker, switches, go } = process;
    const { outside } = tracker;
    const isShared = this.invocation.subjects.kind === 'several' && test !== outside;
    const hasFailed = outcome.kind === 'failed';
    return {
      outcome,
      output: [...(isShared ? test : tracker).output, ...(isShared && !endsProcess ? [] : go.output.crash)],
      refused: [...new Set([...outside.refused, ...test.refused])],
      lacks: [...(test.state === 'waiting' ? outside : test).lacks],
      schedule: process.scheduleOf(test),
      companions: tracker.begun - Number(test.state !== 'waiting'),
      failurePositions: hasFailed ? [...(moment.earlier ?? []), moment.stops] : [],
      stalls: hasFailed ? switches.describeStalls(test.beganAt, moment, test.name) : [],
      switches: hasFailed ? switches.describe(test.beganAt, moment, test.name) : [],
    };
  }
}

/** Names what a run has used, if the simulation cannot go on without it. */
function causeOfStop(error: unknown): string {
  if (!(error instanceof ImpureProcessError) || error instanceof BoundaryError) throw error;
  const [, what = error.message] = / uses (.*), which is not simulated/.exec(error.message) ?? [];
  return `needs ${what}`;
}
