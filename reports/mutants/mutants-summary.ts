/** The first seed that finds a known bug. */
interface FirstFinding {
  readonly seed: number;
  readonly events: number;
  readonly property: string;
  /** The size of the shrunk failure. Absent if shrinking was not attempted. */
  readonly shrunk?: { readonly faults: number; readonly nodes: number };
}

/**
 * The reason why no seed found a known bug.
 *
 * - `not-reached`: its runs are identical to those of the correct code, event for event.
 * - `not-noticed`: it changes a run, but no property is violated.
 * - `other-property`: it only violates a property that was not meant to find it, such as `no-crash`.
 */
export type Miss =
  | { readonly kind: 'not-reached' | 'not-noticed' }
  | { readonly kind: 'other-property'; readonly property: string; readonly seed: number };

/** Explains why a known bug was missed, and what to do about it. */
export function formatMiss(miss: Miss): string {
  switch (miss.kind) {
    case 'not-reached':
      return 'Never reached: every run has the same events as without the bug. It needs other faults or requests, or more seeds.';
    case 'not-noticed':
      return 'Reached, and no property noticed: runs differ from those without the bug. It needs a stricter property, or more seeds.';
    case 'other-property':
      return `Seed ${miss.seed} violates ${miss.property}, which the bug's file does not name as a property that finds it.`;
  }
}

/** The result of the search for one known bug. */
export interface MutantFinding {
  readonly id: string;
  readonly scenario: string;
  /** A one-line description of the bug. */
  readonly summary: string;
  /** The fraction of the seeds that find the bug, from 0 to 1. */
  readonly share: number;
  /**
   * The first seed that finds the bug, with the violated property and the number of events. Null if no seed
   * finds it.
   */
  readonly first: FirstFinding | null;
  /**
   * The reason why the bug was missed. Absent if it was found, or if the search stopped before the reason was
   * known.
   */
  readonly miss?: Miss;
}

/** The results for all known bugs that were tried. */
export interface MutantsSummary {
  /** The inclusive range of seeds. */
  readonly seeds: { readonly from: number; readonly to: number };
  readonly findings: readonly MutantFinding[];
  readonly realMs: number;
  /** Whether the search stopped before it had tried all bugs and the unmodified code. */
  readonly interrupted?: boolean;
}
