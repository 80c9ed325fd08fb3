import type { Measure } from '../../sim/index.ts';
import { maxFailingShare } from '../campaign/confirming-seeds.ts';
import { passesBetweenMisses } from '../comparison/between-misses.ts';
import type { ComparedMeasure, Comparison, ComparisonRow } from '../comparison/comparison.ts';
import { campaignCommand, runCommand } from '../rerun.ts';
import type { RunFiles } from '../run/run-report.ts';
import type { Seed } from '../seed.ts';
import { violationDocument } from './run-document.ts';
import type { ViolationDocument } from './run-document.ts';

/** A value for each varied key. */
type Values = Readonly<Record<string, string>>;

/** The `--json` output of `--vary`. */
export interface ComparisonDocument extends Pick<
  Comparison,
  'scenario' | 'keys' | 'keysWithoutEffect' | 'seeds' | 'verdict' | 'objectives' | 'page'
> {
  readonly schema: 1;
  /** Whether every row has a verdict, and no undecided check. */
  readonly complete: boolean;
  /** The values that have met all objectives in all their runs. Absent if there are no objectives. */
  readonly meeting?: readonly Values[];
  readonly rows: readonly RowDocument[];
}

/** The results of one combination of values. */
interface RowDocument extends Pick<
  ComparisonRow,
  'verdict' | 'runs' | 'measuredRuns' | 'missed' | 'violated' | 'hash' | 'adjusted'
> {
  readonly values: Values;
  /** Whether something was tested, and every check was decided. */
  readonly complete: boolean;
  /** Sentences that describe the undecided checks. Absent if there are none. */
  readonly undecided?: readonly string[];
  /** The figures of the table: each statistic in the worst run, in the unit of its measure. */
  readonly worst: readonly (ComparedMeasure & { readonly value: number | null; readonly limit?: number })[];
  /** All measures, pooled over the runs. */
  readonly measures: Readonly<Record<string, Measure>>;
  /** If the row has passed: the largest share of failing runs that its seeds do not rule out with 95 % confidence. */
  readonly maxFailingShare?: number;
  /** If the row has passed: whether a smaller and a larger value have missed an objective, so that it may be luck. */
  readonly isBetweenMisses?: boolean;
  /** Why the verdict is `vacuous`. */
  readonly untested?: readonly string[];
  /** The command of the campaign with these values. */
  readonly command: string;
  readonly failure?: {
    readonly seed: Seed;
    readonly violation: ViolationDocument;
    readonly command: string;
    readonly files: RunFiles;
  };
}

/** Converts a comparison to its `--json` output. */
export function comparisonDocument(comparison: Comparison, requiresComplete = false): ComparisonDocument {
  const { scenario, keys, keysWithoutEffect, seeds, verdict, objectives, page } = comparison;
  const lucky = passesBetweenMisses(comparison.rows);
  const rows = comparison.rows.map((row) => ({
    ...rowDocument(row, comparison, lucky.includes(row)),
    verdict: comparedResult(row.verdict, requiresComplete),
  }));
  const meeting = rows.filter((row) => row.verdict === 'passed' && row.complete).map(({ values }) => values);
  return {
    schema: 1,
    scenario,
    keys,
    keysWithoutEffect,
    seeds,
    verdict: comparedResult(verdict, requiresComplete),
    complete: verdict !== 'interrupted' && rows.every(({ complete }) => complete),
    objectives,
    ...(objectives.length > 0 && { meeting }),
    rows,
    ...(page !== undefined && { page }),
  };
}

/** The verdict of a comparison or a row as scripts get it: an incomplete one has passed, unless more is required. */
export function comparedResult<V extends Comparison['verdict']>(
  verdict: V,
  requiresComplete = false,
): V | 'passed' {
  return verdict === 'incomplete' && !requiresComplete ? 'passed' : verdict;
}

function rowDocument(
  row: ComparisonRow,
  { keys, seeds, columns }: Comparison,
  isBetweenMisses: boolean,
): RowDocument {
  const { values, verdict, runs, missed, violated, hash, cells, measures, untested, failure, rerun } = row;
  return {
    values: Object.fromEntries(keys.map((key, at) => [key, values[at] ?? ''])),
    verdict,
    complete: verdict !== 'vacuous' && row.undecided.length === 0,
    ...(row.undecided.length > 0 && { undecided: row.undecided }),
    runs,
    measuredRuns: row.measuredRuns,
    missed,
    violated,
    hash,
    adjusted: row.adjusted,
    ...(verdict === 'passed' && { maxFailingShare: maxFailingShare(row.measuredRuns), isBetweenMisses }),
    worst: columns.map((column, at) => {
      const { value = null, limit } = cells[at] ?? {};
      return { ...column, value, ...(limit !== undefined && { limit }) };
    }),
    measures,
    ...(untested.length > 0 && { untested }),
    command: campaignCommand(seeds.from, seeds.to, rerun),
    ...(failure && {
      failure: {
        seed: failure.seed,
        files: pathsOf(failure.files),
        violation: violationDocument(failure.violation),
        command: runCommand(failure.seed, rerun),
      },
    }),
  };
}

function pathsOf({ trace, report, page }: RunFiles): RunFiles {
  return {
    ...(trace !== undefined && { trace }),
    ...(report !== undefined && { report }),
    ...(page !== undefined && { page }),
  };
}
