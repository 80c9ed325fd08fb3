import { SECOND } from '../../primitives/clock/micros.ts';
import type { Micros } from '../../primitives/clock/micros.ts';
import type { NodeIndex } from '../../primitives/process/process.ts';
import { joined, lengthOf, outagesIn, overlapOf, waitedIn } from '../../checks/service/client-waits.ts';
import type { Span } from '../../checks/service/client-waits.ts';
import type { TrialOutcome } from './trial.ts';
import type { ClientWait } from '../../runs/results/client-wait.ts';

/** The waiting times of clients in runs without faults. */
export interface Baseline {
  /** The time until the first client is served. */
  readonly start: Micros;
  /** The longest period after startup in which no client was served. */
  readonly outage: Micros;
  /** The longest wait for a single response after startup. */
  readonly answer: Micros;
}

/**
 * A wait is a disturbance only if it exceeds the baseline by this factor, because runs without faults vary
 * too.
 */
const SIGNIFICANT_FACTOR = 1.5;

/** Returns the worst waiting times of the given runs without faults. */
export function baselineOf(outcomes: readonly TrialOutcome[]): Baseline {
  const each = outcomes.map(({ waits, end }) => {
    const start = firstServedAt(waits);
    const outages = outagesIn(waits, end).filter(({ from }) => from >= start);
    const latencies = waits.filter(({ from, until }) => from >= start && until < end);
    return { start, outage: maxLengthOf(outages), answer: maxLengthOf(latencies) };
  });
  const worst = (of: keyof Baseline): Micros => Math.max(...each.map((baseline) => baseline[of]));
  return { start: worst('start'), outage: worst('outage'), answer: worst('answer') };
}

/** Returns the time at which the first client was served, or Infinity if none was. */
export function firstServedAt(waits: readonly ClientWait[]): Micros {
  return waits.reduce((first, { isServed, until }) => (isServed ? Math.min(first, until) : first), Infinity);
}

/** A period in which clients waited longer than in runs without faults. */
export interface Disturbance extends Span {
  /** `outage`: no client was served. `late`: some clients waited while others were served. */
  readonly kind: 'outage' | 'late';
  /** Whether the period began before any client had been served. */
  readonly isStart: boolean;
  /** The clients that waited during the period. */
  readonly clients: readonly NodeIndex[];
  /**
   * If set, an experiment also counts as reproducing the disturbance if its clients wait equally long at any
   * time between its branch point and this time.
   */
  readonly orUntil?: Micros;
}

/** Returns the periods in which clients waited significantly longer than the baseline, the longest first. */
export function disturbancesIn({ waits, end }: TrialOutcome, usual: Baseline): readonly Disturbance[] {
  const start = firstServedAt(waits);
  const outages = outagesIn(waits, end).filter(
    (span) => lengthOf(span) > SIGNIFICANT_FACTOR * (span.from < start ? usual.start : usual.outage),
  );
  const late = waits
    .map(({ from, until }) => ({ from, until: Math.min(until, end) }))
    .filter((span) => span.from >= start && lengthOf(span) > SIGNIFICANT_FACTOR * usual.answer);
  const isMostlyOutage = (span: Span): boolean =>
    2 * outages.reduce((sum, outage) => sum + overlapOf(span, outage), 0) > lengthOf(span);
  // A client that was served promptly during the period does not count as waiting.
  const clientsIn = (span: Span, bound: Micros): readonly NodeIndex[] => {
    const waited = waits.filter(
      (wait) => overlapOf(wait, span) > 0 && (!wait.isServed || lengthOf(wait) > SIGNIFICANT_FACTOR * bound),
    );
    return [...new Set(waited.map(({ client }) => client))].sort((a, b) => a - b);
  };
  const disturbances: Disturbance[] = [
    ...outages.map((span) => ({
      kind: 'outage' as const,
      isStart: span.from < start,
      clients: clientsIn(span, Math.min(usual.outage, usual.answer)),
      ...span,
    })),
    ...joined(late)
      .filter((span) => !isMostlyOutage(span))
      .map((span) => ({
        kind: 'late' as const,
        isStart: false,
        clients: clientsIn(span, usual.answer),
        ...span,
      })),
  ];
  return disturbances.sort((a, b) => lengthOf(b) - lengthOf(a));
}

/**
 * A baseline whose waiting times are all zero. Compared with it, every wait of a client counts as a
 * disturbance, at its full length.
 */
export const ZERO_BASELINE: Baseline = { start: 0, outage: 0, answer: 0 };

/**
 * An outage that lasts `LONG_OUTAGE`, or `LONG_SHARE` of its run, needs an explanation even if runs without
 * faults have it too.
 */
const LONG_OUTAGE = 10 * SECOND;
const LONG_SHARE = 0.2;

/**
 * Returns the longest outage that is long in absolute terms, but not significantly longer than those of runs
 * without faults. `usual` holds the waiting times of those runs, or is null if the explained run itself has
 * no faults.
 */
export function baselineOutageIn(outcome: TrialOutcome, usual: Baseline | null): Disturbance | undefined {
  const min = Math.min(LONG_OUTAGE, LONG_SHARE * outcome.end);
  const beyond = usual === null ? [] : disturbancesIn(outcome, usual).filter(({ kind }) => kind === 'outage');
  return disturbancesIn(outcome, ZERO_BASELINE).find(
    (time) =>
      time.kind === 'outage' && lengthOf(time) >= min && !beyond.some(({ from }) => from === time.from),
  );
}

/** Whether a run has an outage, at any time, that is not significantly shorter than the given period. */
export function hasOutageLike({ waits, end }: TrialOutcome, time: Span): boolean {
  return SIGNIFICANT_FACTOR * maxLengthOf(outagesIn(waits, end)) >= lengthOf(time);
}

/**
 * The factor by which a wait must exceed that of a single run without faults to be blamed on faults without
 * further baseline runs. Runs without faults almost never differ from each other by this much.
 */
const DECISIVE_FACTOR = 4;

/**
 * Whether clients waited so much longer than in one run without faults that no further baseline runs are
 * needed.
 */
export function isFarBeyond(outcome: TrialOutcome, { start, outage, answer }: Baseline): boolean {
  const max = DECISIVE_FACTOR * Math.max(outage, answer);
  return disturbancesIn(outcome, { start: DECISIVE_FACTOR * start, outage: max, answer: max }).length > 0;
}

/**
 * Returns how much longer than the baseline clients waited during a disturbance: the length of the outage, or
 * for the kind `late`, the time spent in long waits.
 */
export function excessWaitIn({ waits, end }: TrialOutcome, time: Disturbance, usual: Baseline): Micros {
  if (time.kind === 'late') return waitedIn(waits, end, SIGNIFICANT_FACTOR * usual.answer, time);
  const outage = outagesIn(waits, end).reduce((max, each) => Math.max(max, overlapOf(each, time)), 0);
  return Math.max(0, outage - (time.isStart ? usual.start : usual.outage));
}

function maxLengthOf(spans: readonly Span[]): Micros {
  return spans.reduce((max, span) => Math.max(max, lengthOf(span)), 0);
}
