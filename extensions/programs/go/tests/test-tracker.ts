/** What package testing reports of a test, as `overlay/for-tests/testing/events.go` numbers it. */
export const TEST_EVENTS = [
  ...['begins', 'pauses', 'continues', 'fails'],
  ...['passed', 'failed', 'skipped', 'excluded'],
] as const;

/** See {@link TEST_EVENTS}. */
export type TestEventKind = (typeof TEST_EVENTS)[number];

/** How far a test has come. `paused` follows `t.Parallel`, and `excluded` means that none of its subtests is selected. */
export type TestState = 'waiting' | 'running' | 'paused' | 'passed' | 'failed' | 'skipped' | 'excluded';

/** A moment of a process: the number of times that a goroutine has stopped, and the goroutine that runs. */
export interface Moment {
  readonly stops: number;
  readonly goroutine: number;
}

/** What one test has done in a process. Its subtests count as the test itself. */
export class TrackedTest {
  readonly name: string;
  state: TestState = 'waiting';
  /** Whether it has ended as failed. With `-count`, it may run again after that. */
  hasFailed = false;
  /** Its lines of the process's output. */
  readonly output: string[] = [];
  /** For each call of `t.Fail`, the number of its own lines and of all lines that had been printed. */
  readonly failedAt: { readonly own: number; readonly all: number }[] = [];
  readonly refused = new Set<string>();
  /** What the simulated machine lacks, as far as the test has asked for it before its first failure. */
  readonly lacks = new Set<string>();
  /** The value of {@link Moment.stops} when it first began. */
  beganAt = 0;
  firstFailure: Moment | null = null;

  constructor(name: string) {
    this.name = name;
  }

  get isUnfinished(): boolean {
    return this.state === 'running' || this.state === 'paused';
  }
}

/**
 * Attributes the goroutines, output and refused calls of a process to its tests. A goroutine belongs to the test that has
 * started it. One that outlives its test, such as a shared server's, works for the tests that are running.
 */
export class TestTracker {
  /** The binary's tests by name, in the order in which it runs them. */
  readonly tests = new Map<string, TrackedTest>();
  /** What has happened while no test was running, as in `init` and `TestMain`. */
  readonly outside = new TrackedTest('');
  readonly output: string[] = [];
  /** Whether `M.Run` has run all selected tests. */
  hasRunAll = false;
  /** The number of tests that have begun. */
  begun = 0;
  /** The tests that have failed, in the order of their first failures. */
  private readonly failed = new Set<TrackedTest>();
  /** The running tests, in the order in which they have begun or continued. */
  private running: readonly TrackedTest[] = [];
  private latest: TrackedTest | null = null;
  private readonly owners = new Map<number, TrackedTest>();
  private readonly lastStops = new Map<number, number>();
  /** The id of the running goroutine; 0 between two. */
  private current = 0;
  private stops = 0;

  get now(): Moment {
    return { stops: this.stops, goroutine: this.current };
  }

  get runningTests(): readonly TrackedTest[] {
    return this.running;
  }

  /** The tests for which the running goroutine works. */
  get activeTests(): readonly TrackedTest[] {
    const owner = this.ownerOf(this.current);
    return owner?.isUnfinished === true ? [owner] : this.running;
  }

  ownerOf(goroutine: number): TrackedTest | undefined {
    return this.owners.get(goroutine);
  }

  /** The value of {@link Moment.stops} after the last stop of a goroutine, or at its creation. */
  lastStopOf(goroutine: number): number {
    return this.lastStops.get(goroutine) ?? 0;
  }

  /** Whether another test has failed before this one did, or at all if this one has no failed check. */
  followsFailure(test: TrackedTest): boolean {
    const [first = test] = this.failed;
    return first !== test;
  }

  /** Returns the test of a name, and adds it if it is new. */
  addTest(name: string): TrackedTest {
    return this.tests.getOrInsertComputed(name, () => new TrackedTest(name));
  }

  record(test: TrackedTest, event: TestEventKind): void {
    if (event === 'fails' || event === 'failed') {
      test.firstFailure ??= this.now;
      this.failed.add(test);
    }
    if (event === 'fails') {
      test.failedAt.push({ own: test.output.length, all: this.output.length });
      return;
    }
    if (event === 'begins') this.begin(test);
    test.state =
      event === 'begins' || event === 'continues' ? 'running' : event === 'pauses' ? 'paused' : event;
    test.hasFailed ||= event === 'failed';
    this.running = [
      ...this.running.filter((each) => each !== test),
      ...(test.state === 'running' ? [test] : []),
    ];
  }

  addLine(line: string): void {
    this.output.push(line);
    for (const test of this.activeTests) test.output.push(line);
  }

  /** Records a call that has failed because something is not simulated, or because the machine does not have it. */
  addLack(what: string, isRefused: boolean): void {
    const { activeTests, outside, latest } = this;
    for (const test of activeTests.length > 0 ? activeTests : [outside, latest ?? outside]) {
      if (isRefused) test.refused.add(what);
      if (test.firstFailure === null) test.lacks.add(what);
    }
  }

  goroutineCreated(id: number): void {
    const test = this.activeTests.at(-1) ?? this.ownerOf(this.current) ?? this.latest;
    if (test !== null) this.owners.set(id, test);
    this.lastStops.set(id, this.stops);
  }

  goroutineRuns(id: number): void {
    this.current = id;
  }

  goroutineStops(hasEnded: boolean): void {
    this.stops += 1;
    if (hasEnded) for (const map of [this.owners, this.lastStops]) map.delete(this.current);
    else this.lastStops.set(this.current, this.stops);
    this.current = 0;
  }

  private begin(test: TrackedTest): void {
    // What the process has lacked before its tests cannot excuse their failures.
    if (this.latest === null) this.outside.lacks.clear();
    this.latest = test;
    if (test.state === 'waiting') [test.beganAt, this.begun] = [this.stops, this.begun + 1];
    this.owners.set(this.current, test);
    this.lastStops.set(this.current, this.stops);
    // Another goroutine has printed the announcement.
    test.output.push(`=== RUN   ${test.name}`);
  }
}
