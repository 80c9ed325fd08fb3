import type { Measure } from '../../sim/index.ts';
import { maxFailingShare } from '../campaign/confirming-seeds.ts';
import { passesBetweenMisses } from '../comparison/between-misses.ts';
import type { ComparedMeasure, Comparison, ComparisonRow } from '../comparison/comparison.ts';
import { isRecommended } from '../comparison/recommended-rows.ts';
import { campaignCommand, runCommand } from '../rerun.ts';
import type { RunFiles } from '../run/run-report.ts';
import type { Seed } from '../seed.ts';
import { attentionFields } from './campaign-document.ts';
import type { AttentionFields } from './campaign-document.ts';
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
  /** Those of them that a real node can use. This is the answer. */
  readonly recommended?: readonly Values[];
  readonly rows: readonly RowDocument[];
}

/** The results of one combination of values. */
interface RowDocument
  extends
    AttentionFields,
    Pick<ComparisonRow, 'accepted'>,
    Pick<ComparisonRow, 'verdict' | 'runs' | 'measuredRuns' | 'missed' | 'violated' | 'hash' | 'adjusted'> {
  readonly values: Values;
  /** The reasons why `check-config` refuses these values. Absent if it does not. */
  readonly configurationErrors?: readonly string[];
  /** Its warnings about them. Absent if there are none. */
  readonly configurationWarnings?: readonly string[];
  /** Whether something was tested, and every check was decided. */
  readonly complete: boolean;
  /** Sentences that describe the undecided checks. Absent if there are none. */
  readonly undecided?: readonly string[];
  /** The figures of the table: each statistic in the worst run, in the unit of its measure. */
  readonly worst: readonly (ComparedMeasure & {
    readonly value: number | null;
    readonly seed?: Seed;
    readonly limit?: number;
  })[];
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
  const recommended = comparison.rows.filter(isRecommended).map((row) => valuesOf(row, keys));
  return {
    schema: 1,
    scenario,
    keys,
    keysWithoutEffect,
    seeds,
    verdict: comparedResult(verdict, requiresComplete),
    complete: verdict !== 'interrupted' && rows.every(({ complete }) => complete),
    objectives,
    ...(objectives.length > 0 && { meeting, recommended }),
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
  const { advice, verdict, runs, missed, violated, hash, cells, measures, untested, failure, rerun } = row;
  return {
    values: valuesOf(row, keys),
    ...(advice.errors.length > 0 && { configurationErrors: advice.errors }),
    ...(advice.warnings.length > 0 && { configurationWarnings: advice.warnings }),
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
      const { value = null, seed, limit } = cells[at] ?? {};
      return { ...column, value, ...(seed !== undefined && { seed }), ...(limit !== undefined && { limit }) };
    }),
    measures,
    ...attentionFields(row),
    ...(row.accepted && { accepted: row.accepted }),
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

function valuesOf({ values }: ComparisonRow, keys: readonly string[]): Values {
  return Object.fromEntries(keys.map((key, at) => [key, values[at] ?? '']));
}

function pathsOf({ trace, report, page }: RunFiles): RunFiles {
  return {
    ...(trace !== undefined && { trace }),
    ...(report !== undefined && { report }),
    ...(page !== undefined && { page }),
  };
}
