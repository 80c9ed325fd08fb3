/**
 * What must happen for a point to be reached.
 *
 * - `function`, `catch`, `statement`, `case`: the code starts to run.
 * - `true`, `false`: the condition of a branch has this outcome.
 * - `operand-false`, `operand-true`: an operand decides its `&&` or its `||`.
 * - `equal`, `off-by-one`: the sides of an ordering comparison are equal, or are the nearest pair with the other result.
 * - `unparsed`: nothing. The point stands for a file that could not be parsed, and its text is the parser's message. With
 *   `isPackage`, it stands for a package that was not measured, and `file` is its name.
 */
export type PointKind =
  | 'function'
  | 'catch'
  | 'statement'
  | 'case'
  | 'true'
  | 'false'
  | 'operand-false'
  | 'operand-true'
  | 'equal'
  | 'off-by-one'
  | 'unparsed';

/** Something in the code under test that a run can reach. Points refer to each other by their index in one list. */
export interface CodePoint {
  readonly kind: PointKind;
  /** The file's path, with forward slashes. */
  readonly file: string;
  /** The path from the working directory, if reports name the file otherwise, as they do for a Go library. */
  readonly path?: string;
  readonly line: number;
  /** The last line of its code. Absent for a program's point. */
  readonly lastLine?: number;
  /** The start of the source text on one line, or the name of a function. A `catch` has its function's name. */
  readonly text: string;
  /** The innermost function that contains the point. A function names itself, and so does a point outside all. */
  readonly owner: number;
  /** An earlier point that is reached whenever this one is, if there is any. */
  readonly within?: number;
  /** Set for a function to which the nodes' code has no reference. */
  readonly isUnreferenced?: true;
  /** See the kind `unparsed`. */
  readonly isPackage?: true;
}

/**
 * The points of a file that a program has loaded only after the common list of points was made, with the number of runs that
 * have reached each. They refer to each other by their index in this list.
 */
export interface LateFile {
  readonly points: readonly CodePoint[];
  readonly runs: readonly number[];
}

/** Returns points whose references fit a list in which they stand `distance` places later. */
export function movedPoints(points: readonly CodePoint[], distance: number): readonly CodePoint[] {
  return points.map((point) => ({
    ...point,
    owner: point.owner + distance,
    ...(point.within !== undefined && { within: point.within + distance }),
  }));
}

/** The points that one run has reached, by index. */
export interface ReachedPoints {
  readonly byNodes: readonly number[];
  /** The functions that ran outside the nodes' steps, for the setup or for a property. */
  readonly byOthers: readonly number[];
  /** Absent if the run has loaded no such file. */
  readonly late?: readonly LateFile[];
}

/** The points that any number of runs have reached. */
export interface PointCounts {
  /** For each point, the number of runs in which a node reached it. */
  readonly runs: readonly number[];
  /** See {@link ReachedPoints.byOthers}. It is in ascending order. */
  readonly byOthers: readonly number[];
  /** Absent if no run has loaded such a file. */
  readonly late?: readonly LateFile[];
}

/** The points of the code under test, and what the runs have reached. */
export interface CodeCoverage {
  readonly points: readonly CodePoint[];
  readonly counts: Omit<PointCounts, 'late'>;
}

/** Adds up the points that runs have reached. The result does not depend on their order. */
export class PointTally {
  private readonly points: readonly CodePoint[];
  private readonly runs: number[];
  private readonly byOthers = new Set<number>();
  /** By the JSON of their points. */
  private readonly late = new Map<string, LateFile>();

  constructor(points: readonly CodePoint[]) {
    this.points = points;
    this.runs = points.map(() => 0);
  }

  get counts(): PointCounts {
    const late = [...this.late].sort(([a], [b]) => (a < b ? -1 : 1)).map(([, file]) => file);
    const byOthers = [...this.byOthers].sort((a, b) => a - b);
    return { runs: [...this.runs], byOthers, ...(late.length > 0 && { late }) };
  }

  /** All points in one list, which begins with the common ones. */
  get coverage(): CodeCoverage {
    const { runs, byOthers, late = [] } = this.counts;
    const points = late.reduce((all, file) => all.concat(movedPoints(file.points, all.length)), this.points);
    return { points, counts: { runs: runs.concat(...late.map((file) => file.runs)), byOthers } };
  }

  /** Counts one run. */
  add({ byNodes, ...rest }: ReachedPoints): void {
    for (const index of byNodes) this.runs[index] = (this.runs[index] ?? 0) + 1;
    this.append({ runs: [], ...rest });
  }

  /** Counts the runs of another tally of the same points. */
  append({ runs, byOthers, late = [] }: PointCounts): void {
    for (const [index, count] of runs.entries()) this.runs[index] = (this.runs[index] ?? 0) + count;
    for (const index of byOthers) this.byOthers.add(index);
    for (const { points, runs: added } of late) {
      const key = JSON.stringify(points);
      const before = this.late.get(key)?.runs;
      this.late.set(key, { points, runs: added.map((count, index) => count + (before?.[index] ?? 0)) });
    }
  }
}
