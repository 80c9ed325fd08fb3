import type { TestFailureKind, TestResult, TestRun } from '../../reports/go-test/test-results.ts';

/** The failures that cost so much CPU time that a test gets no further seeds. */
const SLOW_FAILURES: readonly TestFailureKind[] = ['timeout', 'runaway'];

/** The failures after which a test gets a try with its predecessors. Those would only hide a leak. */
const SETUP_FAILURES: readonly TestFailureKind[] = ['check', 'panic', 'deadlock', 'exit'];

/** The causes that are clearer than the name of their system call. */
const CAUSES: Readonly<Record<string, string>> = { 'the system call clone': 'another process' };

/** Sums up the runs of one test. It takes them in any order, and gives the result of their own order. */
export class TestTally {
  private readonly failsFast: boolean;
  /** The runs that have come before their turn, by position. */
  private readonly early = new Map<number, TestRun>();
  private readonly failedSeeds: TestRun['seed'][] = [];
  private readonly first: Partial<Record<TestRun['outcome']['kind'], TestRun>> = {};
  private runs = 0;
  private realMs = 0;
  /** Whether further seeds would tell nothing new. */
  isOver = false;

  constructor(failsFast: boolean) {
    this.failsFast = failsFast;
  }

  /** Whether other tests can follow in its process: it has passed, and its first failure has not ended the process. */
  get canPrecede(): boolean {
    const { passed, failed } = this.first;
    return (
      passed !== undefined &&
      (failed?.outcome.kind !== 'failed' || ['check', 'leak'].includes(failed.outcome.failure))
    );
  }

  /** Whether every run has failed, in a way that the lack of an earlier test's setup can cause. */
  get mayLackSetup(): boolean {
    const result = this.result();
    if (result?.status !== 'failed' || this.failedSeeds.length < this.runs) return false;
    const { outcome } = result.shown;
    return outcome.kind === 'failed' && SETUP_FAILURES.includes(outcome.failure);
  }

  /** Whether the test counts as not run only because no seed has passed, and further seeds are affordable. */
  get mayBeFlaky(): boolean {
    const { failed } = this.first;
    const isSlow = failed?.outcome.kind !== 'failed' || SLOW_FAILURES.includes(failed.outcome.failure);
    return !isSlow && this.result()?.status === 'not-run';
  }

  /** Adds the run at a position, counted from 0. */
  add(position: number, run: TestRun): void {
    this.early.set(position, run);
    for (
      let next = this.early.get(this.runs);
      next !== undefined && !this.isOver;
      next = this.early.get(this.runs)
    ) {
      const { outcome } = next;
      this.early.delete(this.runs);
      this.runs += 1;
      this.realMs += next.realMs;
      this.first[outcome.kind] ??= next;
      if (outcome.kind === 'failed') this.failedSeeds.push(next.seed);
      // What one run has lacked does not explain the failure of another.
      if (outcome.kind === 'failed' && next.lacks.length === 0 && this.first.failed?.lacks.length !== 0)
        this.first.failed = next;
      this.isOver =
        outcome.kind === 'failed'
          ? (this.failsFast && lacksOf(next).length === 0) || SLOW_FAILURES.includes(outcome.failure)
          : outcome.kind !== 'passed' && this.runs === 1;
    }
  }

  /** The result; null if the test is excluded, or has had no run. */
  result(): Omit<TestResult, 'name' | 'replay'> | null {
    const { runs, failedSeeds, realMs } = this;
    const { passed, failed, skipped, stopped } = this.first;
    const shown = failed ?? stopped ?? passed ?? skipped;
    if (shown === undefined) return null;
    const common = { runs, failedSeeds, shown, realMs };
    const { outcome } = shown;
    if (outcome.kind === 'stopped') return { ...common, status: 'not-run', cause: outcome.cause };
    // A test that has passed once does not need what it lacks.
    const lacks = passed === undefined ? lacksOf(shown) : [];
    if (lacks.length > 0)
      return { ...common, status: 'not-run', cause: `needs ${lacks.slice(0, 3).join(', ')}` };
    return { ...common, status: shown === failed ? 'failed' : shown === passed ? 'passed' : 'skipped' };
  }
}

function lacksOf({ lacks }: TestRun): readonly string[] {
  return lacks.map((what) => CAUSES[what] ?? what);
}
