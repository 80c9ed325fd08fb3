import { durationOfMicros, formatCount } from '../../../../sim/format/text/number-format.ts';
import type { Micros } from '../../../../sim/index.ts';
import { shortFrame } from '../process/frames.ts';
import { formatTestLine, isInTesting } from '../process/goroutines.ts';
import type { Goroutine } from '../process/goroutines.ts';
import type { Moment } from './test-tracker.ts';

/** The stops before a failure whose stacks are recorded. Many are the runtime's or package testing's. */
const WINDOW = 400;

/** The most switches that are shown before a failure and before each earlier moment, and the most stalls. */
const SHOWN = { last: 12, earlier: 6, stalls: 5 };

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
  /** The length of the stall that it begins, or 0. */
  readonly stall: Micros;
}

/** The moment that explains a failure. Its goroutine is 0 if none has failed, as in a hang. */
export interface FailureMoment extends Moment {
  /** The positions at which further stuck goroutines have last run, in ascending order. */
  readonly earlier?: readonly number[];
}

/**
 * Keeps the stalls and the last switches before each failure. A stack costs far more than a switch, so the first run
 * only counts them, and a rerun knows which ones to record.
 */
export class SwitchLog {
  private readonly failures: readonly number[];
  private readonly stops: Stop[] = [];
  /** The stalls that have not ended, by goroutine, and the position at which each other one has. */
  private readonly stalled = new Map<number, Stop>();
  private readonly stallEnds = new Map<Stop, number>();

  /** `failures` are values of {@link Moment.stops}. */
  constructor(failures: readonly number[]) {
    this.failures = failures;
  }

  wants(position: number, isStall: boolean): boolean {
    return this.failures.some((failure) => position <= failure && (isStall || position > failure - WINDOW));
  }

  add(stop: Stop): void {
    this.stops.push(stop);
    if (stop.stall > 0) this.stalled.set(stop.goroutine.id, stop);
  }

  goroutineRuns({ goroutine, stops }: Moment): void {
    const stall = this.stalled.get(goroutine);
    if (stall === undefined) return;
    this.stalled.delete(goroutine);
    this.stallEnds.set(stall, stops);
  }

  /**
   * Describes the last switches between two moments, the oldest first, and then names the goroutine that fails. Goroutines
   * of other tests than `test` have their test's name. The result is empty if only the failing goroutine has run.
   */
  describe(from: number, failure: FailureMoment, test: string | null): readonly string[] {
    const stops = this.stopsBefore(from, failure).filter(({ goroutine }) => isInOwnCode(goroutine));
    const ids = [...stops.map(({ goroutine }) => goroutine.id), failure.goroutine];
    if (new Set(ids.filter((id) => id !== 0)).size < 2) return [];
    const switches = stops.filter(
      ({ goroutine }, at) => goroutine.reason !== 'runnable' || goroutine.id !== ids[at + 1],
    );
    const ends = [...(failure.earlier ?? []), failure.stops];
    const lines = ends.flatMap((end, at) => {
      const previous = ends[at - 1] ?? from;
      const start = Math.max(previous, end - WINDOW);
      const all = withoutRepeats(
        switches
          .filter(({ position }) => position > start && position <= end)
          .map((stop) => `${nameOf(stop, test)} ${describeStop(stop.goroutine)}`),
      );
      const shown = all.slice(end === failure.stops ? -SHOWN.last : -SHOWN.earlier);
      const hasGap = at > 0 && (start > previous || shown.length < all.length);
      return hasGap ? ['…', ...shown] : shown;
    });
    return failure.goroutine === 0 ? lines : [...lines, `goroutine ${failure.goroutine} fails`];
  }

  /** Describes the stalls between two moments: the last few, and all that had not ended. */
  describeStalls(from: number, failure: Moment, test: string | null): readonly string[] {
    const stops = this.stopsBefore(from, failure);
    const end = stops.at(-1)?.position ?? from;
    const stalls = stops.flatMap((stop) => {
      // A goroutine of the standard library, such as that of an HTTP connection, is known by its first function.
      const frame = stop.goroutine.own ?? stop.goroutine.frames.at(-1);
      if (stop.stall === 0 || frame === undefined || /^(?:testing\.|main\.main$)/.test(frame.name)) return [];
      const isBystander = failure.goroutine !== 0 && failure.goroutine !== stop.goroutine.id;
      const lasts = isBystander && (this.stallEnds.get(stop) ?? Infinity) > end;
      const line = `${nameOf(stop, test)} for ${durationOfMicros(stop.stall)} at ${shortFrame(frame)}${formatTestLine(stop.goroutine)}`;
      return { lasts, line: lasts ? `${line}; still stalled at the failure` : line };
    });
    const shown = stalls.filter(({ lasts }, at) => lasts || at >= stalls.length - SHOWN.stalls);
    const others = stalls.length - shown.length;
    return [
      ...shown.map(({ line }) => line),
      ...(others === 0 ? [] : [`and ${formatCount(others, 'earlier stall')}`]),
    ];
  }

  /** The stops after `from`, until the failing goroutine begins to report its failure. */
  private stopsBefore(from: number, failure: Moment): readonly Stop[] {
    const all = this.stops.filter(({ position }) => position > from && position <= failure.stops);
    const report = all.findIndex(
      ({ goroutine: { id, frames } }) =>
        id === failure.goroutine && frames.some(({ name }) => REPORTING.test(name)),
    );
    return report < 0 ? all : all.slice(0, report);
  }
}

function nameOf({ goroutine, test: owner }: Stop, test: string | null): string {
  return `goroutine ${goroutine.id}${owner === null || owner === test ? '' : ` of ${owner}`}`;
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
function isInOwnCode(goroutine: Goroutine): boolean {
  const { frames, own, reason } = goroutine;
  if (own === null) return reason === 'ended' && frames[0]?.name === 'sync.(*WaitGroup).Go';
  return !isInTesting(goroutine);
}

function describeStop(goroutine: Goroutine): string {
  const { reason, own } = goroutine;
  if (own === null) return 'ends';
  if (reason === 'ended') return `ends; it was started by ${shortFrame(own)}`;
  return `${ACTIONS[reason] ?? `waits in ${reason}`} at ${shortFrame(own)}${formatTestLine(goroutine)}`;
}
