import type { CodeCoverage, CodePoint } from './code-point.ts';

/** A point with the number of runs that reached it. */
export interface CountedPoint extends CodePoint {
  readonly index: number;
  readonly runs: number;
}

/** The points of a coverage, by whether they count. */
export interface CountedPoints {
  /** By index, in ascending order. */
  readonly counted: ReadonlyMap<number, CountedPoint>;
  /** The points of the functions that the nodes refer to, but that only the setup or a property has called. */
  readonly excluded: readonly CountedPoint[];
}

/**
 * Selects the points that count. A function counts if a node has called it. Otherwise it counts unless it is known to be
 * other code: the nodes have no reference to it, or it has run outside their steps.
 */
export function countedPoints({ points, counts: { runs, byOthers } }: CodeCoverage): CountedPoints {
  const others = new Set(byOthers);
  const counted = new Map<number, CountedPoint>();
  const excluded: CountedPoint[] = [];
  for (const [index, point] of points.entries()) {
    const { kind, owner } = point;
    if (kind === 'unparsed') continue;
    const isCalled = (runs[owner] ?? 0) > 0;
    if (!isCalled && points[owner]?.isUnreferenced === true) continue;
    const withRuns = { ...point, index, runs: runs[index] ?? 0 };
    if (isCalled || !others.has(owner)) counted.set(index, withRuns);
    else excluded.push(withRuns);
  }
  return { counted, excluded };
}

/** Whether a point is the outcome of a decision: a branch, an operand or a boundary. */
export function isOutcome({ kind }: Pick<CodePoint, 'kind'>): boolean {
  return kind !== 'function' && kind !== 'catch' && kind !== 'statement';
}
