import { formatStatistic } from '../../sim/format/text/measure-name.ts';
import { count, formatCount, percentage } from '../../sim/format/text/number-format.ts';
import { isLowerLimit } from '../../sim/index.ts';
import { maxFailingShare, seedsToConfirm } from '../campaign/confirming-seeds.ts';
import { ADJUSTED_ADVICE, formatAdjusted } from '../text/adjusted-settings.ts';
import { passesBetweenMisses } from './between-misses.ts';
import type { ComparedMeasure, Comparison, ComparisonCell, ComparisonRow } from './comparison.ts';
import { isInvalid, isRecommended } from './recommended-rows.ts';
import { OUTCOME_STATUS } from '../verdict/outcome-status.ts';

/** The word for each verdict of a comparison. */
export const VERDICT_LABELS: Readonly<Record<Comparison['verdict'], string>> = {
  passed: 'PASSED',
  violated: 'VIOLATED',
  missed: 'MISSED',
  incomplete: 'INCOMPLETE',
  vacuous: 'VACUOUS',
  interrupted: 'INTERRUPTED',
};

/** The status of a checklist whose mark and colour each verdict gets. */
export const STATUS_OF = { ...OUTCOME_STATUS, missed: 'violated' } as const;

/** Says what was compared: `chaos: 5 values of inter, each with seeds 1..10`. */
export function formatSubject({ scenario, keys, rows, seeds }: Comparison): string {
  const values = formatCount(rows.length, keys.length === 1 ? 'value' : 'combination');
  return `${scenario}: ${values} of ${keys.join(' and ')}, each with seeds ${seeds.from}..${seeds.to}`;
}

/** Names the values of a row: `inter=2s fall=3`. */
export function formatValues({ keys }: Pick<Comparison, 'keys'>, { values }: ComparisonRow): string {
  return keys.map((key, at) => `${key}=${values[at]}`).join(' ');
}

/** Returns the status whose mark and colour a row gets. */
export function statusOfRow(row: ComparisonRow): (typeof STATUS_OF)[ComparisonRow['verdict']] {
  return STATUS_OF[isInvalid(row) ? 'missed' : row.verdict];
}

/** Returns the verdict of a row in a few words. */
export function formatRowVerdict(comparison: Comparison, row: ComparisonRow): string {
  return `${isInvalid(row) ? 'invalid, ' : ''}${formatResult(comparison, row)}`;
}

function formatResult(
  { objectives }: Comparison,
  { verdict, runs, missed, violated }: ComparisonRow,
): string {
  switch (verdict) {
    case 'passed':
      return objectives.length === 0 ? 'passed' : 'met';
    case 'missed':
      return `missed ${count(missed)}/${count(runs)}`;
    case 'violated':
      return `violated ${count(violated)}/${count(runs)}`;
    case 'incomplete':
      return 'undecided';
    case 'vacuous':
      return 'untested';
  }
}

/** Formats the value of a cell. A value that would look like the limit that it misses keeps all its digits. */
export function formatCell(column: ComparedMeasure, { value, limit, isMissed }: ComparisonCell): string {
  if (value === null) return 'n/a';
  const text = formatStatistic(column, value);
  const isAmbiguous = isMissed && limit !== undefined && text === formatStatistic(column, limit);
  return isAmbiguous ? `${value > limit ? '>' : '<'} ${text}` : text;
}

/** Returns the limit of a column, if all rows have the same one. */
export function commonLimit({ rows }: Comparison, column: number): number | undefined {
  const limits = new Set(rows.map(({ cells }) => cells[column]?.limit));
  return limits.size === 1 ? [...limits][0] : undefined;
}

/** Formats a column's statistic with its limit: `max ≤ 3 s`. */
export function formatObjective(column: ComparedMeasure, limit: number | undefined): string {
  if (limit === undefined) return column.statistic;
  return `${column.statistic} ${isLowerLimit(column.statistic) ? '≥' : '≤'} ${formatStatistic(column, limit)}`;
}

/** Returns a warning for each key that has made no difference. */
export function formatKeysWithoutEffect({ keysWithoutEffect }: Comparison): readonly string[] {
  return keysWithoutEffect.map((key) => `all values of ${key} gave the same runs`);
}

/** Names the values that meet all objectives, and the number of seeds that show it. Returns its parts, or none without objectives. */
export function formatAnswer(comparison: Comparison): readonly string[] {
  const { objectives, keys, rows } = comparison;
  if (objectives.length === 0) return [];
  const what = objectives.length === 1 ? 'the objective' : 'all objectives';
  const meeting = rows.filter(isRecommended);
  if (meeting.length === 0) {
    const none = `no ${rows.some(isInvalid) ? 'valid ' : ''}${keys.length === 1 ? 'value' : 'combination'}`;
    const open = rows.filter((row) => row.verdict !== 'missed' && !isInvalid(row));
    if (open.length === 0) return [`${none} meets ${what}`];
    return [
      `${none} has passed; for the reasons below, the question is open for`,
      formatRows(comparison, open),
    ];
  }
  const seeds = Math.min(...meeting.map(({ measuredRuns }) => measuredRuns));
  const which = meeting.some(({ runs }) => runs > seeds) ? ' with a measurement' : '';
  const evidence = `${seeds === 1 ? '1 seed' : `each of ${count(seeds)} seeds`}${which}`;
  return [
    `${what} ${objectives.length === 1 ? 'is' : 'are'} met in ${evidence} by`,
    formatRows(comparison, meeting),
  ];
}

/** Returns sentences on what the answer does not prove: how often its values may still miss, and which may be luck. */
export function formatCaveats(comparison: Comparison): readonly string[] {
  const { objectives, rows } = comparison;
  const meeting = rows.filter(isRecommended);
  if (objectives.length === 0 || meeting.length === 0) return [];
  const seeds = Math.min(...meeting.map(({ measuredRuns }) => measuredRuns));
  const share = maxFailingShare(seeds);
  const bound = share === 1 ? 'most runs' : `up to ${percentage(share)} of all runs (95 % confidence)`;
  const enough = seedsToConfirm(1, 100);
  const advice = seeds < enough ? `; ${count(enough)} seeds would lower that to 1 %` : '';
  const lucky = passesBetweenMisses(rows).filter(isRecommended);
  return [
    `a value that passes ${formatCount(seeds, 'seed')} may still miss in ${bound}${advice}`,
    ...(lucky.length === 0
      ? []
      : [
          `${formatRows(comparison, lucky)} passed between smaller and larger values that missed, which may be luck`,
        ]),
  ];
}

/** Names each setting that the runs have adjusted, with the varied values for which they did, unless for all. */
export function formatAdjustments({ keys, rows }: Comparison): readonly string[] {
  const texts = new Set(rows.flatMap(({ adjusted }) => adjusted.map(formatAdjusted)));
  const lines = [...texts].map((text) => {
    const having = rows.filter(({ adjusted }) => adjusted.map(formatAdjusted).includes(text));
    const causes = keys.flatMap((key, at) => {
      const distinct = (some: readonly ComparisonRow[]) => [...new Set(some.map(({ values }) => values[at]))];
      return distinct(having).length < distinct(rows).length ? [`${key}=${distinct(having).join(',')}`] : [];
    });
    return causes.length === 0 ? text : `${text} with ${causes.join(' ')}`;
  });
  return lines.length === 0 ? [] : [...lines, ADJUSTED_ADVICE];
}

/** Names the values of some rows: `inter 1s, 2s`. */
export function formatRows(comparison: Comparison, rows: readonly ComparisonRow[]): string {
  const { keys } = comparison;
  return keys.length === 1
    ? `${keys[0]} ${rows.map(({ values }) => values[0]).join(', ')}`
    : rows.map((row) => formatValues(comparison, row)).join(', ');
}

/** Counts the runs of all values. */
export function formatRuns({ rows }: Comparison): string {
  return formatCount(
    rows.reduce((sum, { runs }) => sum + runs, 0),
    'run',
  );
}
