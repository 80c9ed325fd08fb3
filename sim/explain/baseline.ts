import { SECOND } from '../clock/micros.ts';
import type { Micros } from '../clock/micros.ts';
import type { NodeIndex } from '../process/process.ts';
import { joined, lengthOf, outagesIn, overlapOf, waitedIn } from '../service/client-waits.ts';
import type { Span } from '../service/client-waits.ts';
import type { TrialOutcome } from './trial.ts';
import type { ClientWait } from '../results/client-wait.ts';

/** What clients wait for when nothing goes wrong. */
export interface Baseline {
  /** Until anybody is served for the first time. */
  readonly start: Micros;
  /** The longest time after that in which none was served. */
  readonly outage: Micros;
  /** The longest that a client waited after that for one answer. */
  readonly answer: Micros;
}

/** Some runs without a fault are longer than others: only what takes clearly longer than all of them is a disturbance. */
const CLEARLY = 1.5;

/** The worst of some runs in which nothing went wrong. */
export function baselineOf(outcomes: readonly TrialOutcome[]): Baseline {
  const each = outcomes.map(({ waits, end }) => {
    const start = firstServed(waits);
    const outages = outagesIn(waits, end).filter(({ from }) => from >= start);
    const answers = waits.filter(({ from, until }) => from >= start && until < end);
    return { start, outage: longest(outages), answer: longest(answers) };
  });
  const worst = (of: keyof Baseline): Micros => Math.max(...each.map((baseline) => baseline[of]));
  return { start: worst('start'), outage: worst('outage'), answer: worst('answer') };
}

/** When anybody was served first; Infinity: nobody was. */
export function firstServed(waits: readonly ClientWait[]): Micros {
  return waits.reduce((first, { isServed, until }) => (isServed ? Math.min(first, until) : first), Infinity);
}

/** A time in which clients waited longer than without faults. */
export interface Disturbance extends Span {
  /** `outage`: none was served. `late`: some waited while others were served. */
  readonly kind: 'outage' | 'late';
  /** Whether nobody had been served before. */
  readonly isStart: boolean;
  /** The clients that waited in it. */
  readonly clients: readonly NodeIndex[];
  /** One as long counts, too, that comes at another moment up to this one. Absent: none does. */
  readonly orUntil?: Micros;
}

/** The times in which clients waited clearly longer than without faults, the longest first. */
export function disturbancesIn({ waits, end }: TrialOutcome, usual: Baseline): readonly Disturbance[] {
  const start = firstServed(waits);
  const outages = outagesIn(waits, end).filter(
    (span) => lengthOf(span) > CLEARLY * (span.from < start ? usual.start : usual.outage),
  );
  const late = waits
    .map(({ from, until }) => ({ from, until: Math.min(until, end) }))
    .filter((span) => span.from >= start && lengthOf(span) > CLEARLY * usual.answer);
  const isTold = (span: Span): boolean =>
    2 * outages.reduce((sum, outage) => sum + overlapOf(span, outage), 0) > lengthOf(span);
  // Who was served at once meanwhile did not wait.
  const clientsIn = (span: Span, bound: Micros): readonly NodeIndex[] => {
    const waited = waits.filter(
      (wait) => overlapOf(wait, span) > 0 && (!wait.isServed || lengthOf(wait) > CLEARLY * bound),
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
      .filter((span) => !isTold(span))
      .map((span) => ({
        kind: 'late' as const,
        isStart: false,
        clients: clientsIn(span, usual.answer),
        ...span,
      })),
  ];
  return disturbances.sort((a, b) => lengthOf(b) - lengthOf(a));
}

/** The baseline against which every wait counts in full. */
export const ZERO_BASELINE: Baseline = { start: 0, outage: 0, answer: 0 };

/** An outage of this length, or of this share of its run, needs an explanation even if runs without faults have it too. */
const LONG_OUTAGE = 10 * SECOND;
const LONG_SHARE = 0.2;

/** The longest outage that is long in itself, but within the baseline. `usual`: null if the run has no faults. */
export function baselineOutageIn(outcome: TrialOutcome, usual: Baseline | null): Disturbance | undefined {
  const min = Math.min(LONG_OUTAGE, LONG_SHARE * outcome.end);
  const beyond = usual === null ? [] : disturbancesIn(outcome, usual).filter(({ kind }) => kind === 'outage');
  return disturbancesIn(outcome, ZERO_BASELINE).find(
    (time) =>
      time.kind === 'outage' && lengthOf(time) >= min && !beyond.some(({ from }) => from === time.from),
  );
}

/** Whether a run has an outage, at any moment, that is not clearly shorter than this one. */
export function hasOutageLike({ waits, end }: TrialOutcome, time: Span): boolean {
  return CLEARLY * longest(outagesIn(waits, end)) >= lengthOf(time);
}

/** Runs without a fault hardly ever differ by so much. */
const FAR = 4;

/** Whether clients waited so much longer than in one run without faults that no others are needed to see it. */
export function isFarBeyond(outcome: TrialOutcome, { start, outage, answer }: Baseline): boolean {
  const most = FAR * Math.max(outage, answer);
  return disturbancesIn(outcome, { start: FAR * start, outage: most, answer: most }).length > 0;
}

/** How much longer than usual clients waited within this time: without any of them being served, or for what was late. */
export function harmIn({ waits, end }: TrialOutcome, time: Disturbance, usual: Baseline): Micros {
  if (time.kind === 'late') return waitedIn(waits, end, CLEARLY * usual.answer, time);
  const outage = outagesIn(waits, end).reduce((most, each) => Math.max(most, overlapOf(each, time)), 0);
  return Math.max(0, outage - (time.isStart ? usual.start : usual.outage));
}

function longest(spans: readonly Span[]): Micros {
  return spans.reduce((most, span) => Math.max(most, lengthOf(span)), 0);
}
