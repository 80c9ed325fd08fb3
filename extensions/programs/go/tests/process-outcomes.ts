import type { TestFailureKind, TestOutcome } from '../test-reports/test-results.ts';
import { placeOf } from '../process/goroutines.ts';
import type { Goroutine } from '../process/goroutines.ts';
import type { LateTimers } from './late-timers.ts';
import type { LeakWatch } from './leak-watch.ts';
import type { FailureMoment } from './switch-log.ts';
import { isTimeout, outcomeOf, stuckGoroutines } from './test-outcome.ts';
import type { EndedTest, ProcessEnd } from './test-outcome.ts';
import type { TestTracker, TrackedTest } from './test-tracker.ts';

/** What is known of a test binary's process after its run. */
export interface EndedProcess {
  readonly tracker: TestTracker;
  readonly leaks: Pick<LeakWatch, 'leaked' | 'undecided'>;
  readonly lateTimers: Pick<LateTimers, 'affected'>;
  /** The places at which goroutines have waited at the end of a passing run. */
  readonly usualWaits: readonly string[];
  readonly end: ProcessEnd;
}

/** The outcome of one test in a process. `test` is {@link TestTracker.outside} for what has happened outside all tests. */
export interface TrackedOutcome {
  readonly test: TrackedTest;
  readonly outcome: TestOutcome;
  /** Whether it has ended the process before the other tests were done. */
  readonly endsProcess: boolean;
  /** The moment of its failure, if it has failed. */
  readonly moment: FailureMoment;
}

/** The end of a process as a test sees it that is not to blame for it. */
const CLEAN_EXIT = { stoppedBy: null, exitCode: 0, panic: null, violation: null } as const;

/** The most places of stuck goroutines whose switches a failure shows. */
const MAX_STUCK_PLACES = 4;

/** The outcome of the one test for which a process has run. Whatever goes wrong in that process fails the test. */
export function soleOutcome(ended: EndedProcess, test: TrackedTest): TrackedOutcome {
  const hasCompany = ended.tracker.begun > Number(test.state !== 'waiting');
  const own = hasCompany ? outcomeAmongOthers(ended, test) : null;
  if (own?.outcome.kind === 'failed') return own;
  const whole = evaluate(ended, test, { isBlamed: true, hasAllOutput: true });
  return own === null ? whole : { ...whole, outcome: namingCompanions(whole.outcome, ended.tracker) };
}

/** Explains an exit code that is due to other tests. It would otherwise look like a failure of the test itself. */
function namingCompanions(outcome: TestOutcome, tracker: TestTracker): TestOutcome {
  const names = [...tracker.tests.values()].filter(({ hasFailed }) => hasFailed).map(({ name }) => name);
  if (outcome.kind !== 'failed' || outcome.failure !== 'exit' || names.length === 0) return outcome;
  const summary = `The test itself has not failed, but others in its process have: ${names.join(', ')}.`;
  return { ...outcome, summary, details: [] };
}

/**
 * The outcomes of tests that have shared a process. A test has none if another has ended the process first. If the process
 * has failed outside all tests, that is the last outcome.
 */
export function sharedOutcomes(
  ended: EndedProcess,
  tests: readonly TrackedTest[],
): readonly TrackedOutcome[] {
  const outcomes = tests.flatMap((test) => outcomeAmongOthers(ended, test) ?? []);
  if (culpritsOf(ended)?.length !== 0) return outcomes;
  const outside = soleOutcome(ended, ended.tracker.outside);
  return outside.outcome.kind === 'passed' ? outcomes : [...outcomes, outside];
}

function outcomeAmongOthers(ended: EndedProcess, test: TrackedTest): TrackedOutcome | null {
  if (test === ended.tracker.outside) return null;
  const isBlamed = culpritsOf(ended)?.includes(test) === true;
  const isDecided = test.state === 'waiting' ? ended.tracker.hasRunAll : !test.isUnfinished;
  if (!isBlamed && !isDecided && test.firstFailure === null) return null;
  return evaluate(ended, test, { isBlamed, hasAllOutput: false });
}

/** The tests that were at work when the process crashed or hung. Null if it has ended as its tests' results demand. */
function culpritsOf({ tracker, end }: EndedProcess): readonly TrackedTest[] | null {
  if (isTimeout(end)) return tracker.runningTests;
  const hasCrashed = !tracker.hasRunAll || (end.stoppedBy ?? end.panic ?? end.violation) !== null;
  if (hasCrashed) return tracker.activeTests;
  return end.exitCode === 0 || [...tracker.tests.values()].some(({ hasFailed }) => hasFailed) ? null : [];
}

/** The moment whose last switches explain a failure. Only a check, a panic or an exit has a goroutine that fails. */
function momentOf(
  failure: TestFailureKind | null,
  ended: EndedTest,
  tracker: TestTracker,
  test: TrackedTest,
): FailureMoment {
  if (failure === 'leak') return momentOfHang(lastStops(ended.leaked, tracker), tracker);
  // No switch explains the exit code that `TestMain` has chosen.
  if (failure === 'exit' && tracker.hasRunAll) return { stops: 0, goroutine: 0 };
  if (test.firstFailure !== null || !isTimeout(ended)) return test.firstFailure ?? tracker.now;
  const stops = lastStops(stuckGoroutines(ended), tracker);
  // The last switches before a deadlock show who has ended without waking the others. Before a timeout, they are tickers'.
  return momentOfHang(failure === 'deadlock' ? [...stops, tracker.now.stops] : stops, tracker);
}

function momentOfHang(positions: readonly number[], tracker: TestTracker): FailureMoment {
  return { stops: positions.at(-1) ?? tracker.now.stops, goroutine: 0, earlier: positions.slice(0, -1) };
}

/** For each place at which goroutines are stuck, the position at which the last of them has stopped, in ascending order. */
function lastStops(stuck: readonly Goroutine[], tracker: TestTracker): readonly number[] {
  const byPlace = new Map<string | undefined, number>();
  for (const { id, own } of stuck)
    byPlace.set(own?.place, Math.max(byPlace.get(own?.place) ?? 0, tracker.lastStopOf(id)));
  return [...byPlace.values()].sort((a, b) => a - b).slice(-MAX_STUCK_PLACES);
}

/** The places of the goroutines that have waited since before a test began, unless a failed test has left them. */
function earlierWaits({ tracker, end }: EndedProcess, test: TrackedTest): readonly string[] {
  return end.list.goroutines
    .filter(({ id }) => {
      const owner = tracker.ownerOf(id);
      return (owner === undefined || owner.state === 'passed') && tracker.lastStopOf(id) <= test.beganAt;
    })
    .map(placeOf);
}

function evaluate(
  ended: EndedProcess,
  test: TrackedTest,
  { isBlamed, hasAllOutput }: { readonly isBlamed: boolean; readonly hasAllOutput: boolean },
): TrackedOutcome {
  const { tracker, leaks, lateTimers, usualWaits, end } = ended;
  const owns = (goroutine: number): boolean => tracker.ownerOf(goroutine) === test;
  const leaked = leaks.leaked.filter(({ id }) => owns(id));
  const hasFailed = test.hasFailed || (!isBlamed && test.firstFailure !== null);
  const view: EndedTest = {
    ...end,
    ...(!isBlamed && CLEAN_EXIT),
    state: test === tracker.outside ? 'outside' : hasFailed ? 'failed' : test.state,
    hasRunAll: tracker.hasRunAll,
    output: hasAllOutput ? tracker.output : test.output,
    failedAt: test.failedAt.map(({ all, own }) => (hasAllOutput ? all : own)),
    owns,
    leaked,
    mayLeak: leaks.undecided.some(({ id }) => owns(id)),
    usualWaits: new Set(isBlamed ? [...usualWaits, ...earlierWaits(ended, test)] : []),
    hadLateTimers: lateTimers.affected.has(test),
  };
  const outcome = outcomeOf(view);
  const moment = momentOf(outcome.kind === 'failed' ? outcome.failure : null, view, tracker, test);
  return { test, outcome, endsProcess: isBlamed && !tracker.hasRunAll, moment };
}
