import { mergeClaims } from '../../sim/checks/property/claim.ts';
import type { Claim, RunResult } from '../../sim/index.ts';
import { addInjected } from '../checklist/injected.ts';
import type { Injected } from '../checklist/injected.ts';
import { runInjected } from '../checklist/run-checklist.ts';
import type { Seed } from '../seed.ts';
import { acceptedOf, addAccepted } from './accepted-tally.ts';
import type { AcceptedSummary } from './accepted-tally.ts';
import { NO_ATTENTION, attentionOf, mergeAttention } from './attention-tally.ts';
import type { AttentionSummary } from './attention-tally.ts';
import { evidenceOf } from './evidence.ts';
import type { RunEvidence } from './evidence.ts';
import { NOTHING_TESTED, mayBeChance, nothingTested } from './nothing-tested.ts';
import { NO_TOTALS, addTotals, totalsOf, withSeed } from './run-totals.ts';
import type { RunTotals } from './run-totals.ts';

/** The data of one run from which the figures follow. */
export interface CountedRun extends RunEvidence {
  readonly seed: Seed;
  readonly result: RunResult;
  /** The number of the scenario's faults and requests that were skipped in this run. */
  readonly skipped: number;
}

/** A value that is summed up over the runs of a campaign. It must be JSON. */
interface Figure<V> {
  /** The value before the first run. */
  readonly initial: V;
  ofRun(run: CountedRun): V;
  /** Adds the value of the next runs. */
  add(before: V, next: V): V;
}

function sum(ofRun: (run: CountedRun) => number): Figure<number> {
  return { initial: 0, ofRun, add: (before, next) => before + next };
}

/** The tally counts, stores and merges each entry. A new one also needs a value in the migration of progress files. */
const FIGURES = {
  done: sum(() => 1),
  events: sum(({ result }) => result.events),
  virtualMicros: sum(({ result }) => result.virtualMicros),
  skippedItems: sum(({ skipped }) => skipped),
  skippedRuns: sum(({ skipped }) => Number(skipped > 0)),
  /** The number of runs whose findings are all expected effects of generated faults. */
  routineRuns: sum(({ isRoutine }) => Number(isRoutine === true)),
  attention: {
    initial: NO_ATTENTION,
    ofRun: (run) => attentionOf(run.seed, run.counts),
    add: mergeAttention,
  } as Figure<AttentionSummary>,
  claims: {
    initial: [],
    ofRun: claimsOfRun,
    add: (before, next) => mergeClaims([...before, ...next]),
  } as Figure<readonly Claim[]>,
  injected: {
    initial: { faults: {} },
    ofRun: runInjected,
    add: (before, next) => before && next && addInjected(before, next),
  } as Figure<Injected | null>,
  totals: {
    initial: NO_TOTALS,
    ofRun: (run) => withSeed(totalsOf(run), run.seed),
    add: addTotals,
  } as Figure<RunTotals>,
  accepted: {
    initial: null,
    ofRun: ({ result, seed }) => acceptedOf(result, seed),
    add: addAccepted,
  } as Figure<AcceptedSummary | null>,
};

type FigureName = keyof typeof FIGURES;

/** The figures of some runs. */
export type Figures = { readonly [K in FigureName]: (typeof FIGURES)[K]['initial'] };

function mapFigures(valueOf: (figure: Figure<unknown>, name: FigureName) => unknown): Figures {
  const names = Object.keys(FIGURES) as FigureName[];
  return Object.fromEntries(names.map((name) => [name, valueOf(FIGURES[name], name)])) as Figures;
}

/** The figures before the first run. */
export const NO_FIGURES = mapFigures(({ initial }) => initial);

/** Returns the figures of one run. */
export function figuresOf(run: CountedRun): Figures {
  return mapFigures((figure) => figure.ofRun(run));
}

/** Adds the figures of the next runs. */
export function addFigures(before: Figures, next: Figures): Figures {
  return mapFigures((figure, name) => figure.add(before[name], next[name]));
}

/** Returns a run's claims with its seed. They begin with a warning if the run passed without testing anything. */
function claimsOfRun(run: CountedRun): readonly Claim[] {
  const { findings = [], claims = [], result, seed: firstSeed } = run;
  const evidence = evidenceOf(run);
  // A run with few attempts can lose them all to its faults. Only the whole campaign can then be vacuous.
  const [reason] = result.violation === null && !mayBeChance(evidence) ? nothingTested(evidence) : [];
  const idle =
    reason === undefined ? [] : [{ kind: NOTHING_TESTED, text: `a run tested nothing: ${reason}` }];
  const warnings = findings.map(({ subjects: _, atMicros: __, ...warning }) => warning);
  return mergeClaims([...idle, ...warnings, ...claims]).map((claim) => ({
    ...claim,
    runs: 1,
    firstSeed,
    ...((claim.severity === 'failure' || claim.property !== undefined) && { seeds: [firstSeed] }),
  }));
}
