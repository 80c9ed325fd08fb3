/** The first seed that finds a known bug. */
interface FirstFinding {
  readonly seed: number;
  readonly events: number;
  readonly property: string;
  /** What its failure was shrunk to; absent: it was not tried. */
  readonly shrunk?: { readonly faults: number; readonly nodes: number };
}

/**
 * Why no seed has found a known bug.
 *
 * - `not-reached`: its runs are those of the correct code, event for event.
 * - `not-noticed`: it changes a run, and no property objects.
 * - `other-property`: it only violates a property that was not meant to find it, such as `no-crash`.
 */
export type Miss =
  | { readonly kind: 'not-reached' | 'not-noticed' }
  | { readonly kind: 'other-property'; readonly property: string; readonly seed: number };

/** The reason of a miss and what to do about it, in words. */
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

/** How one known bug fared. */
export interface MutantFinding {
  readonly id: string;
  readonly scenario: string;
  /** What the wrong code does. */
  readonly summary: string;
  /** Of the seeds, that find it: from 0 to 1. */
  readonly share: number;
  /** The first seed that finds it: events up to the violation, and of which property; null if none does. */
  readonly first: FirstFinding | null;
  /** Absent where it was found, or the search was stopped before the reason was known. */
  readonly miss?: Miss;
}

/** How all known bugs fared that were tried. */
export interface MutantsSummary {
  /** Both ends included. */
  readonly seeds: { readonly from: number; readonly to: number };
  readonly findings: readonly MutantFinding[];
  readonly realMs: number;
  /** Whether it was stopped before all was done: some bugs were not tried, or the code without them was not. */
  readonly interrupted?: boolean;
}
