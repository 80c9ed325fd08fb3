import {
  COMMANDS_MEASURE_PREFIX,
  DRY_MEASURE,
  ROWS_MEASURE_PREFIX,
  TRIALS_MEASURE,
} from '../../sim/format/text/measure-name.ts';
import { count, formatCount } from '../../sim/format/text/number-format.ts';
import { isShare } from '../../sim/index.ts';
import type { Measure } from '../../sim/index.ts';
import { wrapAtCommas, wrapHanging } from './columns.ts';
import { SUMMARY_WIDTH } from './summary-facts.ts';

/** The number of tables that are named. */
const MAX_TABLES = 8;

/** Formats what a service has done: the rows that it has written, whether its workload has run dry, and its trials. */
export function workLines(measures: Readonly<Record<string, Measure>>): string[] {
  const shareOf = (name: string): { readonly right: number; readonly n: number } => {
    const measure = measures[name];
    return measure !== undefined && isShare(measure) ? measure : { right: 0, n: 0 };
  };
  const counted = (prefix: string): readonly { readonly name: string; readonly n: number }[] =>
    Object.keys(measures)
      .filter((name) => name.startsWith(prefix))
      .sort()
      .map((name) => ({ name: name.slice(prefix.length), n: shareOf(name).n }))
      .sort((a, b) => b.n - a.n);
  const tables = counted(ROWS_MEASURE_PREFIX);
  const written = [
    ...tables
      .slice(0, MAX_TABLES)
      .map(({ name, n }, at) => `${at === 0 ? `${formatCount(n, 'row')} written` : count(n)} to ${name}`),
    ...(tables.length > MAX_TABLES
      ? [`some to ${formatCount(tables.length - MAX_TABLES, 'more table')}`]
      : []),
    ...counted(COMMANDS_MEASURE_PREFIX).map(({ name, n }) => `${formatCount(n, 'write command')} to ${name}`),
  ];
  const [trials, dry] = [shareOf(TRIALS_MEASURE), shareOf(DRY_MEASURE)];
  const runs = dry.n === 1 ? '' : ` in ${formatCount(dry.right, 'run')}`;
  return [
    ...(written.length > 0 ? wrapAtCommas(written.join(', '), SUMMARY_WIDTH) : []),
    ...(trials.n > 0 ? [`${count(trials.right)} of ${formatCount(trials.n, 'targeted fault')} fired`] : []),
    ...(dry.right > 0
      ? wrapHanging(
          `the workload ran dry${runs}: in the second half of the faults, no request wrote anything new. For new keys, put {unique} into the requests.`,
          SUMMARY_WIDTH,
        )
      : []),
  ];
}
