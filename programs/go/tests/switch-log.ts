import { shortFrame } from '../process/frames.ts';
import { formatTestLine } from '../process/goroutines.ts';
import type { Goroutine } from '../process/goroutines.ts';
import type { Moment } from './test-tracker.ts';

/** The stops before a failure whose stacks are recorded. Many are the runtime's or package testing's. */
const WINDOW = 400;

/** The most switches that a failure shows. */
const MAX_SHOWN = 12;

/** The functions with which a test reports a failure. What other goroutines do meanwhile has not caused it. */
const REPORTING = /^testing\.\(\*common\)\.(?:Error|Fatal)/;

/** What a goroutine does when it stops, by the reason that Go prints. With any other, it waits. */
const ACTIONS: Readonly<Record<string, string>> = {
  runnable: 'is preempted',
  preempted: 'stalls',
  sleep: 'sleeps',
};

/** A goroutine at the moment at which it has stopped running. For one that has ended, the stack is its `go` statement. */
export interface Stop {
  /** The value of {@link Moment.stops} after it. */
  readonly position: number;
  readonly goroutine: Goroutine;
  readonly test: string | null;
}

/**
 * Keeps the last switches between goroutines before each failure. A stack costs far more than a switch, so the first run
 * only counts them, and a rerun knows which ones to record.
 */
export class SwitchLog {
  private readonly failures: readonly number[];
  private readonly stops: Stop[] = [];

  /** `failures` are values of {@link Moment.stops}. */
  constructor(failures: readonly number[]) {
    this.failures = failures;
  }

  wants(position: number): boolean {
    return this.failures.some((failure) => position <= failure && position > failure - WINDOW);
  }

  add(stop: Stop): void {
    this.stops.push(stop);
  }

  /**
   * Describes the last switches between two moments, the oldest first, and then names the goroutine that fails. Goroutines
   * of other tests than `test` have their test's name. The result is empty if only the failing goroutine has run.
   */
  describe(from: number, failure: Moment, test: string | null): readonly string[] {
    const start = Math.max(from, failure.stops - WINDOW);
    const all = this.stops.filter(({ position }) => position > start && position <= failure.stops);
    const report = all.findIndex(
      ({ goroutine: { id, frames } }) =>
        id === failure.goroutine && frames.some(({ name }) => REPORTING.test(name)),
    );
    const stops = (report < 0 ? all : all.slice(0, report)).filter(({ goroutine }) => isInOwnCode(goroutine));
    const ids = [...stops.map(({ goroutine }) => goroutine.id), failure.goroutine];
    if (new Set(ids.filter((id) => id !== 0)).size < 2) return [];
    const lines = stops
      .filter(({ goroutine }, at) => goroutine.reason !== 'runnable' || goroutine.id !== ids[at + 1])
      .map((stop) => {
        const owner = stop.test === null || stop.test === test ? '' : ` of ${stop.test}`;
        return `goroutine ${stop.goroutine.id}${owner} ${describeStop(stop.goroutine)}`;
      });
    const end = failure.goroutine === 0 ? [] : [`goroutine ${failure.goroutine} fails`];
    return [...withoutRepeats(lines).slice(-MAX_SHOWN), ...end];
  }
}

/** Replaces consecutive equal lines with one that counts them. */
function withoutRepeats(lines: readonly string[]): readonly string[] {
  const groups: { readonly line: string; size: number }[] = [];
  for (const line of lines) {
    const last = groups.at(-1);
    if (last?.line === line) last.size += 1;
    else groups.push({ line, size: 1 });
  }
  return groups.map(({ line, size }) => (size === 1 ? line : `${line} (${size} times)`));
}

/** Whether a goroutine has stopped in the project's code, and not in a function of package testing such as `t.Log`. */
function isInOwnCode({ frames, own, reason }: Goroutine): boolean {
  if (own === null) return reason === 'ended' && frames[0]?.name === 'sync.(*WaitGroup).Go';
  return !frames.slice(0, frames.indexOf(own)).some(({ name }) => name.startsWith('testing.'));
}

function describeStop(goroutine: Goroutine): string {
  const { reason, own } = goroutine;
  if (own === null) return 'ends';
  if (reason === 'ended') return `ends; it was started by ${shortFrame(own)}`;
  return `${ACTIONS[reason] ?? `waits in ${reason}`} at ${shortFrame(own)}${formatTestLine(goroutine)}`;
}
