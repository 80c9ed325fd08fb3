import type { CodePoint, ReachedPoints } from '../../reports/index.ts';
import type { ProgramProbes } from '../../platform/programs/code-meter.ts';
import { withCleanup } from '../../platform/watchdog/stoppable.ts';

/** The variable through which instrumented code calls its {@link Probes}. */
export const PROBES = '__lockstepProbes';

/**
 * Records the points that instrumented code reaches. Each probe takes the index of its first point, and returns the value
 * of the expression that it replaces. Runs in one thread do not overlap, so they share one instance.
 */
export class Probes implements ProgramProbes {
  readonly points: readonly CodePoint[];
  private readonly byNodes: Uint8Array;
  private readonly byOthers: Uint8Array;
  /** One of the two arrays above, depending on whether a node is taking a step. */
  private hits: Uint8Array;
  /** What ran before the first run was prepared, such as the loading of the system. */
  private beforeRuns: Uint8Array | null = null;
  /** The points of the files that the current run has loaded late, by the index in the probe of each file's first point. */
  private readonly late = new Map<number, readonly CodePoint[]>();
  private readonly lateHits = new Set<number>();

  constructor(points: readonly CodePoint[]) {
    this.points = points;
    this.byNodes = new Uint8Array(points.length);
    this.byOthers = new Uint8Array(points.length);
    this.hits = this.byOthers;
  }

  /** Call it before a run is prepared. It forgets what other code has called since the last run, for example for a report. */
  prepareRun(): void {
    this.beforeRuns ??= this.byOthers.slice();
    this.byOthers.set(this.beforeRuns);
  }

  /** Call it before a run's first step. */
  startRun(): void {
    this.byNodes.fill(0);
    this.late.clear();
    this.lateHits.clear();
  }

  /** The points that the current run has reached. */
  reached(): ReachedPoints {
    const byNodes: number[] = [];
    const byOthers: number[] = [];
    for (const [index, { kind }] of this.points.entries()) {
      if (this.byNodes[index] === 1) byNodes.push(index);
      if (this.byOthers[index] === 1 && kind === 'function') byOthers.push(index);
    }
    const late = [...this.late].map(([first, points]) => ({
      points,
      runs: points.map((_, index) => Number(this.lateHits.has(first + index))),
    }));
    return { byNodes, byOthers, ...(late.length > 0 && { late }) };
  }

  /** Executes a node's step. */
  inStep<Result>(step: () => Result): Result {
    const before = this.hits;
    this.hits = this.byNodes;
    return withCleanup(step, () => void (this.hits = before));
  }

  hit(index: number): void {
    this.hits[index] = 1;
  }

  hitInNode(index: number): void {
    if (index < this.byNodes.length) this.byNodes[index] = 1;
    else this.lateHits.add(index);
  }

  addLate(first: number, points: readonly CodePoint[]): void {
    this.late.set(first, points);
  }

  /** The points are `true` and `false`. */
  branch(index: number, condition: unknown): boolean {
    const outcome = Boolean(condition);
    this.hits[outcome ? index : index + 1] = 1;
    return outcome;
  }

  /** An operand of `&&`. */
  and(index: number, value: unknown): unknown {
    if (!Boolean(value)) this.hits[index] = 1;
    return value;
  }

  /** An operand of `||`. */
  or(index: number, value: unknown): unknown {
    if (Boolean(value)) this.hits[index] = 1;
    return value;
  }

  // The sides of a comparison can have any type.
  less(index: number, left: number, right: number): boolean {
    this.boundary(index, left, right);
    return left < right;
  }

  atLeast(index: number, left: number, right: number): boolean {
    this.boundary(index, left, right);
    return left >= right;
  }

  greater(index: number, left: number, right: number): boolean {
    this.boundary(index, right, left);
    return left > right;
  }

  atMost(index: number, left: number, right: number): boolean {
    this.boundary(index, right, left);
    return left <= right;
  }

  /** The points are `equal` and `off-by-one`. No value is converted, because that could call the program's code. */
  private boundary(index: number, lower: unknown, upper: unknown): void {
    if (lower === upper) this.hits[index] = 1;
    else if (
      typeof lower === 'number'
        ? typeof upper === 'number' && lower + 1 === upper
        : typeof lower === 'bigint' && lower + 1n === upper
    )
      this.hits[index + 1] = 1;
  }
}
