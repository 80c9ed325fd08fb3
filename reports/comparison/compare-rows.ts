import { RESPONSE_MEASURE_PREFIX, isWorkMeasure } from '../../sim/format/text/measure-name.ts';
import { objectiveId } from '../../sim/index.ts';
import type { ComparedMeasure, Comparison, ComparisonRow } from './comparison.ts';
import { isInvalid } from './recommended-rows.ts';
import { OUTAGE } from './row-tally.ts';
import type { RowTally } from './row-tally.ts';
import { claimsOf, verdictOf } from '../verdict/verdict.ts';

/** The max number of measures that are compared if a system names none. `--json` has all. */
const MAX_UNNAMED = 5;

/** Puts the results of all combinations side by side. */
export function compareRows(
  tallies: readonly RowTally[],
  known: Pick<Comparison, 'scenario' | 'keys' | 'seeds' | 'realMs'>,
  isCutShort: boolean,
): Comparison {
  const objectives = [...new Set(tallies.flatMap((tally) => [...tally.objectives]))];
  const columns = columnsOf(tallies, objectives);
  const rows = tallies.map((tally) => tally.row(columns));
  const keysWithoutEffect = isCutShort ? [] : known.keys.filter((_, at) => hasNoEffect(rows, at));
  const verdict = overallVerdict(rows, objectives.length > 0, isCutShort);
  return { ...known, keysWithoutEffect, verdict, objectives, columns, rows };
}

/** Whether a key has several values, and the rows that differ only in that key all have the same results. */
function hasNoEffect(rows: readonly ComparisonRow[], key: number): boolean {
  const distinct = (part: (row: ComparisonRow) => unknown): number =>
    new Set(rows.map((row) => JSON.stringify([row.values.toSpliced(key, 1), part(row)]))).size;
  const groups = distinct(() => null);
  return (
    groups < rows.length &&
    distinct(({ hash, measures, verdict, missed }) => [hash, measures, verdict, missed]) === groups
  );
}

/** The question is which values pass, so a row that misses an objective is an answer too. A row without a verdict is none. Values that a real node refuses cannot meet an objective. */
function overallVerdict(
  all: readonly ComparisonRow[],
  hasObjectives: boolean,
  isCutShort: boolean,
): Comparison['verdict'] {
  if (isCutShort) return 'interrupted';
  const rows = all.map((row): ComparisonRow =>
    hasObjectives && isInvalid(row) && ['passed', 'incomplete'].includes(row.verdict)
      ? { ...row, verdict: 'missed' }
      : row,
  );
  const has = (wanted: ComparisonRow['verdict']): boolean => rows.some(({ verdict }) => verdict === wanted);
  const isAnswered = has('passed') || has('incomplete');
  const { outcome } = verdictOf([
    ...claimsOf('failure', has('violated') ? ['some values'] : []),
    ...claimsOf('untested', isAnswered ? [] : ['all values']),
    ...claimsOf('gap', has('incomplete') || has('vacuous') ? ['some values'] : []),
  ]);
  return outcome === 'vacuous' && has('missed') ? 'missed' : outcome;
}

/** Returns what the objectives limit, followed by the measures that the system names for the keys and in its headlines, as far as measured. */
function columnsOf(tallies: readonly RowTally[], objectives: readonly string[]): readonly ComparedMeasure[] {
  const limited = tallies.flatMap(({ limits }) =>
    limits.map(({ measure, statistic }) => ({ measure, statistic })),
  );
  const measured = [...new Set(tallies.flatMap((tally) => tally.measured))];
  const named = (tallies[0]?.properties ?? [])
    .flatMap(({ headline }) => (headline?.kind === 'main' ? [headline] : []))
    .sort((a, b) => a.position - b.position)
    .flatMap(({ compared, measure }) => compared ?? measure ?? []);
  const effects = tallies[0]?.known.advice.measures ?? [];
  const others =
    named.length > 0
      ? [...(objectives.includes(objectiveId('outage')) ? [OUTAGE] : []), ...effects, ...named]
      : measured
          .filter((name) => !name.startsWith(RESPONSE_MEASURE_PREFIX) && !isWorkMeasure(name))
          .slice(0, MAX_UNNAMED);
  const unlimited = others
    .filter((name) => measured.includes(name) && !limited.some(({ measure }) => measure === name))
    .map((measure): ComparedMeasure => {
      const isShare = tallies.some((tally) => tally.worstOf({ measure, statistic: 'share' }) !== null);
      return { measure, statistic: isShare ? 'share' : 'max' };
    });
  const byName = new Map(
    [...limited, ...unlimited].map((column) => [`${column.statistic} ${column.measure}`, column]),
  );
  return [...byName.values()];
}
