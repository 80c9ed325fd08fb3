import type {
  TestFailure,
  TestFailureKind,
  TestResult,
  TestRun,
} from '../../../go/test-reports/test-results.ts';

/** The failures that cost so much CPU time that a test gets no further seeds. */
const SLOW_FAILURES: readonly TestFailureKind[] = ['timeout', 'runaway'];

/** The runs after which a test that has only skipped itself gets no more. It has then had every number of processors. */
const MAX_SKIPS = 10;

/** The causes that are clearer than the name of their system call. */
const CAUSES: Readonly<Record<string, string>> = { 'the system call clone': 'another process' };

/** The result of a test, without what depends on its name. */
export interface TalliedResult extends Omit<TestResult, 'name' | 'replay' | 'failures'> {
  readonly failures: readonly Omit<TestFailure, 'replay'>[];
}

/** Sums up the runs of one test. It takes them in any order, and gives the result of their own order. */
export class TestTally {
  private readonly failsFast: boolean;
  /** The runs that have come before their turn, by position. */
  private readonly early = new Map<number, TestRun>();
  private readonly failedSeeds: TestRun['seed'][] = [];
  private readonly first: Partial<Record<TestRun['outcome']['kind'], TestRun>> = {};
  /** The failed runs, by their kind and line. */
  private readonly failures = new Map<string, { readonly seeds: TestRun['seed'][]; shown: TestRun }>();
  private realMs = 0;
  /** The number of runs that count: those whose turn has come before the test was over. */
  runs = 0;
  /** Whether further seeds would tell nothing new. */
  isOver = false;

  constructor(failsFast: boolean) {
    this.failsFast = failsFast;
  }

  /** Whether the test counts as not run only because no seed has passed, and further seeds are affordable. */
  get mayBeFlaky(): boolean {
    const { failed } = this.first;
    return failed !== undefined && !isSlowFailure(failed) && this.result()?.status === 'not-run';
  }

  /** The first run that has passed, if any. */
  get firstPassed(): TestRun | undefined {
    return this.first.passed;
  }

  /** The runs that a report repeats, one for each distinct failure. */
  get toRepeat(): readonly TestRun[] {
    return Array.from(this.failures.values(), ({ shown }) => shown).filter(isRepeatable);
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
      const key = failureKey(next);
      if (key !== null) this.addFailure(next, key);
      this.isOver = this.isLast(next);
    }
  }

  private addFailure(run: TestRun, key: string): void {
    const failure = this.failures.getOrInsert(key, { seeds: [], shown: run });
    this.failedSeeds.push(run.seed);
    failure.seeds.push(run.seed);
    if (run.lacks.length > 0) return;
    // What one run has lacked does not explain the failure of another.
    if (failure.shown.lacks.length > 0) failure.shown = run;
    if (this.first.failed?.lacks.length !== 0) this.first.failed = run;
  }

  private isLast(run: TestRun): boolean {
    const { kind } = run.outcome;
    if (kind === 'failed') return (this.failsFast && run.lacks.length === 0) || isSlowFailure(run);
    if (kind === 'skipped') return this.runs === MAX_SKIPS && Object.keys(this.first).length === 1;
    return kind !== 'passed' && this.runs === 1;
  }

  /** The result; null if the test is excluded, or has had no run. */
  result(): TalliedResult | null {
    const { runs, failedSeeds, realMs } = this;
    const { passed, failed, skipped, stopped } = this.first;
    const shown = failed ?? stopped ?? passed ?? skipped;
    if (shown === undefined) return null;
    const failures = [...this.failures.values()].sort(
      (a, b) => Number(b.shown === shown) - Number(a.shown === shown),
    );
    const common = { runs, failedSeeds, failures, shown, realMs };
    const { outcome } = shown;
    if (outcome.kind === 'stopped') return { ...common, status: 'not-run', cause: outcome.cause };
    // A test that has passed once does not need what it lacks.
    const lacks = passed === undefined ? lacksOf(shown) : [];
    if (lacks.length > 0)
      return { ...common, status: 'not-run', cause: `needs ${lacks.slice(0, 3).join(', ')}` };
    return { ...common, status: shown === failed ? 'failed' : shown === passed ? 'passed' : 'skipped' };
  }
}

/** Whether a run has failed in a way that costs much CPU time. */
export function isSlowFailure({ outcome }: TestRun): boolean {
  return outcome.kind === 'failed' && SLOW_FAILURES.includes(outcome.failure);
}

/** Whether a repetition of a run has the same hash. The moment at which a runaway is stopped depends on the machine. */
export function isRepeatable({ outcome }: TestRun): boolean {
  return outcome.kind !== 'failed' || outcome.failure !== 'runaway';
}

/** What two runs have in common if they have failed in the same way; null for a run that has not failed. */
export function failureKey({ outcome }: TestRun): string | null {
  return outcome.kind === 'failed'
    ? `${outcome.failure} ${outcome.line ?? withoutNumbers(outcome.summary)}`
    : null;
}

function withoutNumbers(text: string): string {
  return text.replace(/[\d.]+/g, '');
}

function lacksOf({ lacks }: TestRun): readonly string[] {
  return lacks.map((what) => CAUSES[what] ?? what);
}
