import { SECOND } from '../../../../sim/index.ts';
import type { Micros } from '../../../../sim/index.ts';
import { beat } from '../../../../platform/watchdog/heartbeat.ts';
import { withOriginalNames } from '../compile/linux-overlay.ts';
import type { GoProcess, ProcessOptions } from '../process/go-process.ts';
import { parseGoroutines } from '../process/goroutines.ts';
import type { Imports } from '../process/instances.ts';
import { formatStrategy } from '../process/scheduler.ts';
import { LateTimers } from './late-timers.ts';
import { LeakWatch } from './leak-watch.ts';
import { SwitchLog } from './switch-log.ts';
import type { Stop } from './switch-log.ts';
import { TEST_EVENTS, TestTracker } from './test-tracker.ts';
import type { TrackedTest } from './test-tracker.ts';

/** The time that `TestMain` has beside the timeout of a test. */
const TIME_OF_MAIN = 60 * SECOND;

/** The settings of a {@link TestProcess}. */
export interface TestProcessOptions {
  readonly processors: number;
  /** The timeout of each test. */
  readonly timeout: Micros;
  readonly checksLeaks: boolean;
  /** See {@link SwitchLog}. */
  readonly failures: readonly number[];
  /** Whether timers may be late. See {@link LateTimers}. */
  readonly delaysTimers: boolean;
  /** Whether the goroutines are listed at the exit. */
  readonly listsWaits: boolean;
}

/**
 * A process of a test binary. It implements the imports of `overlay/for-tests/`. What it does to the run does not depend on
 * which results or switches are wanted, so a replay for one test repeats a run for all.
 */
export class TestProcess {
  readonly go: GoProcess;
  readonly tracker = new TestTracker();
  readonly switches: SwitchLog;
  readonly lateTimers: LateTimers;
  readonly leaks = new LeakWatch((goroutine) => this.tracker.ownerOf(goroutine) !== undefined);
  /** The tests that `-test.list` selects. */
  readonly listed: string[] = [];
  /** The code with which the process exits after the watch for leaks; null until that begins. */
  pendingExitCode: number | null = null;
  /** Whether its time is over, although Go's own timeout has not ended it. */
  isOverdue = false;
  /** The time at which a test has last begun or continued, and with it the timeout. */
  progressAt: Micros = 0;
  private readonly options: TestProcessOptions;
  private readonly schedules = new Map<TrackedTest, string>();
  /** The stop whose stack Go prints next. */
  private stop: Omit<Stop, 'goroutine'> = { position: 0, test: null, stall: 0 };

  constructor(
    create: (options: ProcessOptions) => GoProcess,
    packages: ReadonlySet<string>,
    options: TestProcessOptions,
  ) {
    this.options = options;
    this.switches = new SwitchLog(options.failures);
    this.lateTimers = new LateTimers(options.timeout);
    this.go = create({
      processors: options.processors,
      imports: { tests: this.imports() },
      minTimerDelay: () =>
        Math.max(this.leaks.minTimerDelay, this.lateTimers.minDelay(this.tracker.runningTests, this.now)),
      onLine: (_stream, line) => this.tracker.addLine(withOriginalNames(line)),
      onStop: (listing) => {
        const [goroutine] = parseGoroutines(listing, packages).goroutines;
        if (goroutine !== undefined) this.switches.add({ ...this.stop, goroutine });
      },
    });
  }

  private get now(): Micros {
    return this.go.linux.running.kernel.now;
  }

  start(): void {
    this.checkDeadline();
    this.go.start();
  }

  /** Describes how the goroutines were scheduled when a test failed, or else when it began. */
  scheduleOf(test: TrackedTest): string {
    return this.schedules.get(test) ?? formatStrategy(this.go.steering.strategy);
  }

  /** Attributes what the process has lacked since the last call to the tests for which it is working. */
  collectLacks(): void {
    const { refused, missing } = this.go.linux;
    if (refused.size + missing.size === 0) return;
    for (const lacks of [refused, missing]) {
      for (const what of lacks) this.tracker.addLack(what, lacks === refused);
      lacks.clear();
    }
  }

  private imports(): Imports[string] {
    const { tracker } = this;
    const text = (address: number, size: number): string =>
      this.go.linux.memory.slice(address >>> 0, size).toString();
    return {
      processors: () => this.options.processors,
      exists: (address, size, isListed) => {
        tracker.addTest(text(address, size));
        if (isListed === 1) this.listed.push(text(address, size));
      },
      event: (address, size, event) => Number(this.handleEvent(text(address, size), event)),
      end: () => void (tracker.hasRunAll = true),
      created: (id) => tracker.goroutineCreated(id),
      runs: (id) => {
        tracker.goroutineRuns(id);
        this.switches.goroutineRuns(tracker.now);
        if (this.options.delaysTimers) this.lateTimers.goroutineRuns(tracker.ownerOf(id), this.now);
      },
      // `AllocsPerRun` takes all processors but one away, so that no other goroutine allocates meanwhile.
      countsAllocations: (begins) => this.go.steering.setPreemption(begins === 0),
      stops: (hasEnded) => Number(this.handleStop(hasEnded === 1)),
      wantsWaits: () => Number(this.options.listsWaits),
      leakWait: (exitCode) => this.nextLeakRound(exitCode) * 1000,
    };
  }

  /** Returns false for a test that the binary does not have. A test of a test framework makes such ones up. */
  private handleEvent(name: string, number: number): boolean {
    const { tracker, go } = this;
    const [test, event] = [tracker.tests.get(name), TEST_EVENTS[number]];
    if (test === undefined || event === undefined) return false;
    this.collectLacks();
    if (event === 'begins') go.steering.beginTest();
    // Tests that never wait would otherwise add up to one step that is too long. Only `fails` can repeat forever.
    if (event !== 'fails') beat(true);
    if (event === 'begins' || event === 'continues') {
      this.progressAt = this.now;
      this.lateTimers.restart(this.now);
    }
    if (test.firstFailure === null) this.schedules.set(test, formatStrategy(go.steering.strategy));
    tracker.record(test, event);
    return true;
  }

  /** Returns whether the stack is needed. */
  private handleStop(hasEnded: boolean): boolean {
    const { tracker } = this;
    const { stops, goroutine } = tracker.now;
    const stall = this.go.steering.takeStall();
    const isWanted = this.switches.wants(stops + 1, stall > 0);
    if (isWanted) this.stop = { position: stops + 1, test: tracker.ownerOf(goroutine)?.name ?? null, stall };
    this.collectLacks();
    tracker.goroutineStops(hasEnded);
    return isWanted;
  }

  private nextLeakRound(exitCode: number): Micros {
    const { go } = this;
    if (!this.options.checksLeaks || !this.tracker.hasRunAll) return 0;
    this.pendingExitCode ??= exitCode;
    return this.leaks.next(go.goroutines(this.now), go.steering.points);
  }

  private checkDeadline(): void {
    if (this.pendingExitCode !== null) return;
    const { kernel } = this.go.linux.running;
    const left = this.progressAt + this.options.timeout + TIME_OF_MAIN - kernel.now;
    if (left > 0) kernel.after(left, () => this.checkDeadline());
    else this.isOverdue = true;
  }
}
