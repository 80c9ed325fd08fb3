import { formatCount } from '../../sim/format/text/number-format.ts';
import { UNENDED_OUTAGE, UNUSED_CONFIGURATION } from '../../sim/runs/results/finding.ts';
import { groupBy } from '../../sim/primitives/values/group-by.ts';
import { clusterWarnings } from '../campaign/attention-tally.ts';
import { formatRows, formatValues } from './comparison-texts.ts';
import type { Comparison, ComparisonRow } from './comparison.ts';

/** A warning of a row. Those with the same `key` are of one kind. */
interface RowWarning {
  readonly row: ComparisonRow;
  readonly key: string;
  readonly text: string;
  /** How often it occurred, and where; empty for a warning that needs no run. */
  readonly evidence: string;
  readonly remedy?: string | undefined;
}

/** Returns each reason why `check-config` refuses some rows, with their values. */
export function formatInvalidRows(comparison: Comparison): readonly string[] {
  const errors = comparison.rows.flatMap((row) => row.advice.errors.map((text) => ({ row, text })));
  return groupBy(errors, ({ text }) => text).map((group) => {
    const rows = group.map(({ row }) => row);
    return `check-config refuses ${formatRows(comparison, rows)}: ${group[0].text}`;
  });
}

/** Returns each kind of warning once, with the values that have it. Those that all values have come last. */
export function formatRowWarnings(comparison: Comparison): readonly string[] {
  const isCommon = ({ length }: readonly RowWarning[]): boolean => length === comparison.rows.length;
  return groupBy(comparison.rows.flatMap(warningsOf), ({ key }) => key)
    .sort((a, b) => Number(isCommon(a)) - Number(isCommon(b)))
    .map((group) => {
      const [{ row, text, evidence, remedy }] = group;
      const values = isCommon(group)
        ? 'all values'
        : formatRows(
            comparison,
            group.map((each) => each.row),
          );
      const example = group.length === 1 ? '' : `${formatValues(comparison, row)}: `;
      const source = evidence === '' ? '' : ` (${example}${evidence})`;
      return `${values}: ${text}${source}${remedy === undefined ? '' : ` → ${remedy}`}`;
    });
}

/** Returns the warnings that the summary of a campaign with the row's values would have, after those of `check-config`. */
function warningsOf(row: ComparisonRow): readonly RowWarning[] {
  const { remarks = [] } = row.attention;
  const ofRuns = [
    ...remarks
      .filter(({ kind }) => kind !== UNUSED_CONFIGURATION)
      .map((each) => ({ ...each, key: `${each.kind} ${each.key ?? ''}` })),
    ...clusterWarnings(row.attention).map((each) => ({ ...each, kind: '', key: each.text })),
  ].filter(({ kind }) => !row.isRoutine || kind === UNENDED_OUTAGE);
  const accepted = (row.accepted?.failures ?? [])
    .filter(({ runs }) => runs > 0)
    .map((each) => ({ ...each, key: each.failure, text: `the accepted failure "${each.failure}" occurs` }));
  return [
    ...row.advice.warnings.map((text) => ({ row, key: text, text, evidence: '' })),
    ...[...accepted, ...ofRuns].map((each) => {
      const { runs: times = 1 } = each;
      const runs = times > 1 ? `${formatCount(times, 'run')}, e.g. ` : '';
      return { ...each, row, evidence: `${runs}seed ${String(each.firstSeed)}` };
    }),
  ];
}
