import type { BoundName, Coverage, SearchBounds, SearchProgress } from '../../sim/index.ts';
import type { FailureContext } from '../failure/failure-timeline.ts';
import { runDocument } from '../json/run-document.ts';
import type { RunReport } from '../run/run-report.ts';
import type { Seed } from '../seed.ts';

/** Why a search is over. `depth`: it has checked every way of the length that was asked for. */
export type SearchEnding = 'violated' | 'complete' | 'depth' | 'time' | 'interrupted';

/** What has come of a search of every order. */
export interface SearchReport {
  readonly scenario: string;
  readonly seed: Seed;
  readonly bounds: Required<SearchBounds>;
  /** Whether the system keeps the search out of some states. */
  readonly isNarrowed: boolean;
  /** Ids of the invariants, and of the properties that only seeds can check. */
  readonly checked: readonly string[];
  readonly unchecked: readonly string[];
  readonly ending: SearchEnding;
  readonly progress: SearchProgress;
  /** What has occurred in the search. `bounds`: those that have ruled out a step. */
  readonly reached: Coverage & { readonly bounds: readonly BoundName[] };
  /** Declared timers that never fired, and what only runs of seeds reach. Null after a violation or an interrupt. */
  readonly neverReached: Coverage | null;
  readonly realMs: number;
  readonly threads: number;
  readonly memoryBytes: number;
  readonly lacksMemoryForThreads: boolean;
  /** A seed that violates an invariant, although the search has found nothing. `rerun`: the command for its run. */
  readonly failedSeed: {
    readonly seed: number;
    readonly property: string;
    readonly rerun: string | null;
  } | null;
  /** The run of the order that was found, and the path of its scenario file. */
  readonly failure: {
    readonly report: RunReport;
    readonly context: FailureContext;
    readonly file: string;
  } | null;
}

/** Whether timing matters to the system: a search tries only one for each order. */
export function readsClocks({ progress: { needs } }: SearchReport): boolean {
  return needs.includes('now') || needs.includes('times');
}

/** `--json` of a search. */
export function searchDocument(report: SearchReport): object {
  const { scenario, seed, bounds, ending, checked, unchecked, threads, failure } = report;
  const { states, transitions, depth, walks, isFull, alike, neverExercised, found } = report.progress;
  const { bounds: boundsReached, ...reached } = report.reached;
  return {
    schema: 1,
    verdict:
      ending === 'violated' || report.failedSeed !== null
        ? 'violated'
        : ending === 'complete'
          ? ending
          : 'incomplete',
    ...{ scenario, seed, ending, bounds, states, transitions, depth, walks, memoryFull: isFull, alike },
    boundsReached,
    reached,
    neverReached: report.neverReached,
    readsClocks: readsClocks(report),
    ...(report.failedSeed !== null && { failedSeed: report.failedSeed }),
    properties: { checked, neverExercised, unchecked },
    realMs: Math.round(report.realMs),
    threads,
    ...(found !== null &&
      failure !== null && {
        counterexample: {
          steps: found.order,
          foundBy: found.by,
          shortest: found.isShortest,
          scenario: failure.file,
        },
        run: runDocument(failure.report),
      }),
  };
}
