import { posix } from 'node:path';
import type { CodeCoverage, PointKind } from './code-point.ts';
import { countedPoints, isOutcome } from './counted-points.ts';
import type { CountedPoint } from './counted-points.ts';

/** How many of some points were reached. */
export interface ReachedShare {
  readonly reached: number;
  readonly total: number;
}

/** The coverage of a part of the code. `outcomes` are those of branches, operands and boundaries. */
export interface CoverageTotals {
  readonly outcomes: ReachedShare;
  readonly functions: ReachedShare;
  readonly statements: ReachedShare;
  /** Absent if there are no such points, as for state machines, whose `catch` blocks count as statements. */
  readonly catchBlocks?: ReachedShare;
}

/** The coverage of one file, or of the files that are directly in one folder. */
export interface PathCoverage extends CoverageTotals {
  readonly path: string;
}

/** A point that the report names. */
export interface ListedPoint {
  readonly file: string;
  readonly line: number;
  readonly function: string;
  readonly kind: PointKind;
  readonly text: string;
  /** The number of outcomes that the entry stands for: the point itself, and those that depend on it. */
  readonly outcomes: number;
}

/** What runs have reached and missed. It is also the field `coverage` of the JSON output. */
export interface CoverageSummary extends CoverageTotals {
  readonly folders: readonly PathCoverage[];
  readonly files: readonly PathCoverage[];
  /** The outermost points that no run has reached, in the order of the source. */
  readonly missed: readonly ListedPoint[];
  /** The functions that do not count, because only the setup or a property has called them. */
  readonly excluded: readonly ListedPoint[];
  /** The files that do not count, because they could not be parsed. Absent if there are none. */
  readonly unparsed?: readonly { readonly file: string; readonly reason: string }[];
  /** The npm packages that programs have loaded, and that the option `coverage` does not name. Absent if there are none. */
  readonly unmeasuredPackages?: readonly string[];
}

/** Summarises the coverage of some runs. With `among`, it lists only what these points need to be reached. */
export function coverageSummary(coverage: CodeCoverage, among?: ReadonlySet<number>): CoverageSummary {
  const { counted, excluded } = countedPoints(coverage);
  const all = [...counted.values()];
  const listed = (groups: ReadonlyMap<number, readonly CountedPoint[]>): ListedPoint[] =>
    [...groups]
      .flatMap(([index, members]) => {
        const point = coverage.points[index];
        if (point === undefined) return [];
        const { file, line, owner, kind, text } = point;
        const name = coverage.points[owner]?.text ?? '';
        return { file, line, function: name, kind, text, outcomes: members.filter(isOutcome).length };
      })
      .sort((a, b) => compareText(a.file, b.file) || a.line - b.line);
  const outermost = (point: CountedPoint): number => {
    const outer = point.within === undefined ? undefined : counted.get(point.within);
    return outer?.runs === 0 ? outermost(outer) : point.index;
  };
  const missed = all.filter(({ runs, index }) => runs === 0 && among?.has(index) !== false);
  const unparsed = coverage.points
    .filter(({ kind, isPackage }) => kind === 'unparsed' && isPackage !== true)
    .map(({ file, text }) => ({ file, reason: text }));
  const unmeasuredPackages = coverage.points
    .filter(({ isPackage }) => isPackage === true)
    .map(({ file }) => file);
  return {
    ...totalsOf(all),
    folders: byPath(all, ({ file }) => posix.dirname(file)),
    files: byPath(all, ({ file }) => file),
    missed: listed(Map.groupBy(missed, outermost)),
    excluded: listed(Map.groupBy(excluded, ({ owner }) => owner)),
    ...(unparsed.length > 0 && { unparsed }),
    ...(unmeasuredPackages.length > 0 && { unmeasuredPackages }),
  };
}

function byPath(points: readonly CountedPoint[], pathOf: (point: CountedPoint) => string): PathCoverage[] {
  return [...Map.groupBy(points, pathOf)]
    .map(([path, own]) => ({ path, ...totalsOf(own) }))
    .sort((a, b) => compareText(a.path, b.path));
}

function totalsOf(points: readonly CountedPoint[]): CoverageTotals {
  const shareOf = (some: readonly CountedPoint[]): ReachedShare => ({
    reached: some.filter(({ runs }) => runs > 0).length,
    total: some.length,
  });
  const catchBlocks = shareOf(points.filter(({ kind }) => kind === 'catch'));
  return {
    outcomes: shareOf(points.filter(isOutcome)),
    functions: shareOf(points.filter(({ kind }) => kind === 'function')),
    statements: shareOf(points.filter(({ kind }) => kind === 'statement')),
    ...(catchBlocks.total > 0 && { catchBlocks }),
  };
}

function compareText(a: string, b: string): number {
  return a < b ? -1 : Number(a > b);
}
