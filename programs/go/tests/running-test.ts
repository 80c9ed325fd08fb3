import { createHash } from 'node:crypto';
import type { TestOutcome, TestRun } from '../../../reports/go-test/test-results.ts';
import { ImpureProcessError, SECOND, createWorld } from '../../../sim/index.ts';
import type { Micros, ProcessTypes, World } from '../../../sim/index.ts';
import { BoundaryError } from '../../runtime/boundary-error.ts';
import { createProgramProcess } from '../../runtime/program-process.ts';
import type { UnsettledRun } from '../../runtime/settle.ts';
import type { GoBuild } from '../compile/build.ts';
import { withOriginalNames } from '../compile/linux-overlay.ts';
import type { GoProcess } from '../process/go-process.ts';
import type { GoroutineList } from '../process/goroutines.ts';
import { GoPanic } from '../process/output.ts';
import { processesOf } from '../process/processes.ts';
import { formatStrategy } from '../process/scheduler.ts';
import { ModuleFiles } from './module-files.ts';
import { SYSTEM_FILES, TEST_BINARY, TEST_ENVIRONMENT, testSpec } from './test-machine.ts';
import { outcomeOf } from './test-outcome.ts';
import type { PackageFolders } from './test-packages.ts';

/** The time that goroutines get to end after a test, before they count as leaked. */
const LEAK_GRACE = 5 * SECOND;

/** The time that `TestMain` has beside the timeout of the test. */
const TIME_OF_MAIN = 60 * SECOND;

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

/** Everything beside the binary that determines a run. */
export interface TestInvocation {
  /** The test that `args` select; null if they list the tests. */
  readonly name: string | null;
  readonly seed: number | string;
  readonly args: readonly string[];
  readonly env: Readonly<Record<string, string>>;
  /** The timeout that `args` give the test. */
  readonly timeout: Micros;
  readonly checksLeaks: boolean;
}

/** One process of a test binary, as the only node of a run. The run ends when it exits. */
export class RunningTest implements UnsettledRun {
  readonly hasPrograms = true;
  private readonly binary: TestBinary;
  private readonly invocation: TestInvocation;
  private readonly node: ReturnType<typeof createProgramProcess>;
  private readonly world: World<ProcessTypes>;
  private readonly output: string[] = [];
  private readonly failedAt: number[] = [];
  /** Null until the first step. */
  private process: GoProcess | null = null;
  /** The last goroutine that had been created when the test began; null until then. */
  private lastBefore: number | null = null;
  /** What the process has been refused before the test began, which cannot excuse a failure of the test. */
  private refusedBefore: readonly string[] = [];
  /** See {@link TestRun.lacks}. It is null until the test has failed. */
  private lacks: readonly string[] | null = null;
  private list: GoroutineList = { goroutines: [], hasTimers: true };

  constructor(binary: TestBinary, invocation: TestInvocation) {
    this.binary = binary;
    this.invocation = invocation;
    const { files: view, build } = binary;
    const { directory } = view;
    const { seed, args, timeout } = invocation;
    const code = { digest: build.digest, directory, view, hasAssertions: true, start: () => this.start() };
    const env = { ...TEST_ENVIRONMENT, PWD: directory, ...invocation.env };
    this.node = createProgramProcess(
      () => Promise.resolve(code),
      { file: TEST_BINARY, args, env, files: SYSTEM_FILES, restart: false },
      null,
    );
    this.world = createWorld(testSpec(this.node, seed, timeout + TIME_OF_MAIN));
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
    if (this.process?.linux.running.hasTerminated !== true && this.world.step()) return true;
    this.list = this.process?.goroutines(this.view.localClock(0)) ?? this.list;
    return false;
  }

  /** Runs the test. `drive` steps it to its end. */
  async run(drive: (test: this) => Promise<void>): Promise<Omit<TestRun, 'realMs'>> {
    await this.node.load();
    const outcome = this.outcome(await drive(this).then(() => null, causeOfStop));
    const { process } = this;
    const output = [...this.output, ...(process?.output.crash ?? [])];
    const hash = createHash('sha256').update(this.world.result().hash);
    for (const line of output) hash.update(`${line}\n`);
    return {
      seed: this.invocation.seed,
      outcome,
      output,
      refused: [...new Set([...this.refusedBefore, ...(process?.linux.refused ?? [])])],
      lacks: this.lacks ?? this.lacksSoFar(),
      schedule: process === null ? '' : formatStrategy(process.steering.strategy),
      virtualMicros: this.view.now,
      hash: hash.digest('hex').slice(0, 16),
    };
  }

  private start(): object {
    const announcement = `=== RUN   ${this.invocation.name}`;
    let isAnnounced = false;
    const process = this.binary.createProcess({
      ...(this.invocation.checksLeaks && { leakGrace: LEAK_GRACE }),
      onTestFailure: () => {
        this.failedAt.push(this.output.length);
        this.lacks ??= this.lacksSoFar();
      },
      // Package testing passes dozens of points after its announcement. An example has only the announcement.
      onTestBegin: () => {
        if (isAnnounced) process.steering.beginTest();
        isAnnounced = false;
      },
      onLine: (_stream, line) => {
        this.output.push(withOriginalNames(line));
        if (this.lastBefore !== null || !line.endsWith(announcement)) return;
        isAnnounced = true;
        this.begin(process);
      },
    });
    this.process = process;
    process.start();
    return {};
  }

  /** Separates the test from what its process has done before. */
  private begin({ steering, linux }: GoProcess): void {
    this.lastBefore = steering.lastGoroutine;
    this.lacks = null;
    this.refusedBefore = [...linux.refused];
    linux.refused.clear();
    linux.missing.clear();
    steering.beginTest();
  }

  private lacksSoFar(): readonly string[] {
    return this.process === null ? [] : [...this.process.linux.refused, ...this.process.linux.missing];
  }

  private outcome(stoppedBy: string | null): TestOutcome {
    const { output, failedAt, list, process } = this;
    const crash = process?.output.crash ?? [];
    return outcomeOf({
      name: this.invocation.name,
      output,
      failedAt,
      stoppedBy,
      exitCode: process?.linux.running.termination.exitCode ?? null,
      panic: crash.length === 0 ? null : new GoPanic(crash),
      violation: this.world.result().violation,
      list,
      lastBefore: this.lastBefore ?? 0,
      virtualMicros: this.view.now,
      packages: this.binary.build.packages,
    });
  }
}

/** Names what a run has used, if the simulation cannot go on without it. */
function causeOfStop(error: unknown): string {
  if (!(error instanceof ImpureProcessError) || error instanceof BoundaryError) throw error;
  const [, what = error.message] = / uses (.*), which is not simulated/.exec(error.message) ?? [];
  return `needs ${what}`;
}
