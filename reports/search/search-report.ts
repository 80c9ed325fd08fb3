import type { BoundName, Coverage, SearchBounds, SearchProgress } from '../../sim/index.ts';
import type { FailureContext } from '../failure/failure-timeline.ts';
import { runDocument } from '../json/run-document.ts';
import type { RunReport } from '../run/run-report.ts';
import type { Seed } from '../seed.ts';
import { claimsOf, verdictOf } from '../verdict/verdict.ts';
import type { Verdict } from '../verdict/verdict.ts';

/** The reason why a search stopped. `depth` means that it checked every path up to the requested length. */
export type SearchEnding = 'violated' | 'complete' | 'depth' | 'time' | 'interrupted';

/** The result of a search of every event order (`explore`). */
export interface SearchReport {
  readonly scenario: string;
  readonly seed: Seed;
  readonly bounds: Required<SearchBounds>;
  /** Whether the system's `explore.within` excludes some states from the search. */
  readonly isNarrowed: boolean;
  /**
   * The ids of the invariants that the search checked. `unchecked` lists the properties that only seeded runs
   * can check.
   */
  readonly checked: readonly string[];
  readonly unchecked: readonly string[];
  readonly ending: SearchEnding;
  readonly progress: SearchProgress;
  /**
   * The labels, messages and timers that occurred in the search. `bounds` lists the bounds that excluded a
   * step.
   */
  readonly reached: Coverage & { readonly bounds: readonly BoundName[] };
  /** The timers that never fired, and the states and messages that only seeded runs reach. Null after a violation or Ctrl-C. */
  readonly neverReached: Coverage | null;
  readonly realMs: number;
  readonly threads: number;
  readonly memoryBytes: number;
  readonly lacksMemoryForThreads: boolean;
  /**
   * A seed that violates an invariant although the search found nothing, or null. `rerun` is the command for
   * its run.
   */
  readonly failedSeed: {
    readonly seed: number;
    readonly property: string;
    readonly rerun: string | null;
  } | null;
  /** The run of the violating order and the path of its scenario file, or null if none was found. */
  readonly failure: {
    readonly report: RunReport;
    readonly context: FailureContext;
    readonly file: string;
  } | null;
}

/**
 * Whether the system reads its clocks. A search tries only one timing for each order, so it may then miss
 * bugs.
 */
export function readsClocks({ progress: { needs } }: SearchReport): boolean {
  return needs.includes('now') || needs.includes('times');
}

/** Converts the result of a search to its `--json` output. */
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
    outcome: searchVerdict(report).outcome,
    complete: searchVerdict(report).isComplete,
    scenario,
    seed,
    ending,
    bounds,
    states,
    transitions,
    depth,
    walks,
    memoryFull: isFull,
    alike,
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

/** The verdict of a search. It is vacuous if an invariant had nothing to check, and incomplete if orders or properties are left. */
export function searchVerdict({ progress, failedSeed, ending, unchecked }: SearchReport): Verdict {
  const isViolated = progress.found !== null || failedSeed !== null;
  const claims = [
    ...claimsOf('failure', isViolated ? ['an order'] : []),
    ...claimsOf('untested', progress.neverExercised),
    ...claimsOf('gap', isViolated || ending === 'complete' ? unchecked : ['some orders', ...unchecked]),
  ];
  return verdictOf(claims, { isCutShort: ending === 'interrupted' });
}
