import { count, duration, formatApproximate } from './number-format.ts';

/**
 * The name prefix of the measures that count responses to the plan's requests. The rest of the name is the
 * kind of response.
 */
export const RESPONSE_MEASURE_PREFIX = 'answers with ';

/** The name prefixes of the measures that count the rows written to a table, and the write commands to a Redis node. */
export const ROWS_MEASURE_PREFIX = 'rows written to ';
export const COMMANDS_MEASURE_PREFIX = 'write commands to ';

/** The share of the faults that were aimed at a call, and have met it. */
export const TRIALS_MEASURE = 'trials fired';

/** The share of the runs in whose second half no request has written anything new. */
export const DRY_MEASURE = 'workload ran dry';

/** Whether a measure counts what a service has done. Summaries have a line for these. */
export function isWorkMeasure(name: string): boolean {
  return [ROWS_MEASURE_PREFIX, COMMANDS_MEASURE_PREFIX, TRIALS_MEASURE, DRY_MEASURE].some((each) =>
    name.startsWith(each),
  );
}

/**
 * The kind of response that is counted for a request that was not sent, because no earlier response supplied
 * a value that it needs.
 */
export const NOT_MADE = 'not made';

/** The kind of response that is counted for a request whose own program ended before it had a response. */
export const ENDED_CLIENT = 'an ended client';

/** Returns the label of a measure: `status convergence` for `statusConvergenceMs`. */
export function formatMeasure(name: string): string {
  return measureFormatOf(name).label;
}

/**
 * Returns a measure's label and a formatter for its values. The unit is taken from the end of the name, as in
 * `failoverMs`.
 */
export function measureFormatOf(name: string): { label: string; format: (value: number) => string } {
  const unit = /(?:Ms|Micros)$/.exec(name)?.[0];
  const label = (unit === undefined ? name : name.slice(0, -unit.length)).replace(
    /[A-Z]/g,
    (letter) => ` ${letter.toLowerCase()}`,
  );
  if (unit === undefined) return { label, format: formatNumber };
  return { label, format: unit === 'Ms' ? duration : (micros) => duration(micros / 1000) };
}

/** Formats a statistic of a measure, such as its `max`, with its unit. */
export function formatStatistic(
  of: { readonly measure: string; readonly statistic: string },
  value: number,
): string {
  // A share is rounded down, so that it never wrongly reads 100 %.
  if (of.statistic === 'share') return `${Math.floor(value * 1e5 + 1e-6) / 1e3} %`;
  return measureFormatOf(of.measure).format(value);
}

/** Formats a value without a unit. A count has no decimals. */
function formatNumber(value: number): string {
  return Number.isInteger(value) && value < 100 ? count(value) : formatApproximate(value);
}
