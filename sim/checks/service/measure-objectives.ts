import type { Measure, MeasureLimits } from '../property/measure.ts';
import type { PropertyFamily, PropertyInfo, Reporter, ViolationDetail } from '../property/property.ts';
import { digestOfText } from '../../primitives/values/rolling-hash.ts';
import type { ProcessTypes } from '../../primitives/process/process.ts';
import { STILL_OPEN } from './open-intervals.ts';

/** Objectives on measures, by the name of the measure. */
export type MeasureObjectives = Readonly<Record<string, MeasureLimits>>;

/** A statistic of a measure that an objective can limit. */
export type LimitedStatistic = keyof MeasureLimits;

/** All such statistics, in the order in which they are checked. */
export const LIMITED_STATISTICS: readonly LimitedStatistic[] = ['max', 'p99', 'p50', 'mean', 'min', 'share'];

/** One limit of an objective, in the unit of its measure. */
export interface MeasureLimit {
  readonly measure: string;
  readonly statistic: LimitedStatistic;
  readonly limit: number;
}

/** The start of the ids of these objectives' properties. */
export const MEASURE_OBJECTIVE_PREFIX = 'objective-measure-';

/** Whether a statistic of a measure is a time, which the end of the measure's name decides. */
export function isTime(measure: string, statistic: LimitedStatistic): boolean {
  return statistic !== 'share' && /(?:Ms|Micros)$/.test(measure);
}

/** Whether larger values of a statistic are better, so that its limit is a lower one. */
export function isLowerLimit(statistic: LimitedStatistic): boolean {
  return statistic === 'min' || statistic === 'share';
}

/** Returns the id of the property that checks the objective on a measure: `objective-measure-failover-ms`. */
export function measureObjectiveId(measure: string): string {
  const slug = measure.replace(/[A-Z]/g, (letter) => `-${letter.toLowerCase()}`);
  // Any other name would lose characters, so that two measures could get the same id.
  const isCamelCase = /^[a-z][a-zA-Z0-9]*$/.test(measure);
  return MEASURE_OBJECTIVE_PREFIX + (isCamelCase ? slug : (digestOfText(measure) >>> 0).toString(16));
}

/** Returns the objectives as a list, sorted by the name of the measure. */
export function byMeasure<T>(objectives: Readonly<Record<string, T>>): readonly (readonly [string, T])[] {
  return Object.entries(objectives).sort(([a], [b]) => (a < b ? -1 : 1));
}

/** Returns one property for each measure. */
export function measureObjectiveProperties(objectives: MeasureObjectives): readonly PropertyInfo[] {
  return byMeasure(objectives).map(([measure, limits]) => ({
    id: measureObjectiveId(measure),
    sentence: `The measure \`${measure}\` must stay within its limits.`,
    requirements: [],
    kind: 'always',
    objective: { measure, limits },
  }));
}

/** Returns the limits that a property checks. There are none unless it is an objective on a measure. */
export function limitsOf({ objective }: PropertyInfo): readonly MeasureLimit[] {
  if (objective === undefined) return [];
  const { measure, limits } = objective;
  return LIMITED_STATISTICS.flatMap((statistic) => {
    const stated = limits[statistic];
    const isInMs = isTime(measure, statistic) && measure.endsWith('Ms');
    return stated === undefined ? [] : [{ measure, statistic, limit: isInMs ? stated / 1000 : stated }];
  });
}

/** Returns a statistic of a measure, or undefined if a measure of its kind has no such statistic. */
export function statisticOf(measure: Measure | undefined, statistic: LimitedStatistic): number | undefined {
  const statistics: MeasureLimits | undefined = measure;
  return statistics?.[statistic];
}

/** Whether a value is within a limit. */
export function meets({ statistic, limit }: MeasureLimit, value: number): boolean {
  return isLowerLimit(statistic) ? value >= limit : value <= limit;
}

/** Fails the run at the first observation beyond the `max` or `min` of an objective, so that reports show that moment. */
export function watchMeasureObjective(info: PropertyInfo, report: Reporter): void {
  for (const limit of limitsOf(info)) {
    if (limit.statistic !== 'max' && limit.statistic !== 'min') continue;
    report.onMeasure?.(limit.measure, ({ value, isOpen }) => {
      if (!meets(limit, value) && !(isOpen && isLowerLimit(limit.statistic)))
        report.violate(info.id, missOf(limit, value));
    });
  }
}

/** Checks all limits of an objective at the end of a run. Without an observation, it is not exercised. */
export function checkMeasureObjective(info: PropertyInfo, report: Reporter): void {
  const limits = limitsOf(info);
  const measured = report.measured?.(info.objective?.measure ?? '');
  const values = limits.flatMap((limit) => {
    const value = statisticOf(measured?.measure, limit.statistic);
    return value === undefined ? [] : [{ limit, value }];
  });
  // An interval that is still open may yet reach a lower limit.
  const missed = values.find(
    ({ limit, value }) =>
      !meets(limit, value) && !(isLowerLimit(limit.statistic) && measured?.lowest?.isOpen),
  );
  if (missed === undefined) {
    const [first] = limits;
    if (measured?.open !== undefined && first !== undefined)
      report.excuse?.(
        info.id,
        STILL_OPEN,
        `${first.measure} had reached ${exactText(first, measured.open.value)}`,
      );
    else if (values.length > 0 && values.length === limits.length) report.exercise(info.id);
    return;
  }
  const detail = missOf(missed.limit, missed.value);
  const worst = isLowerLimit(missed.limit.statistic) ? measured?.lowest : measured?.highest;
  const when = worst && {
    seen: `${detail.seen}; the worst of ${measured?.measure.n} was recorded at ${worst.at} µs`,
    ...(worst.event !== undefined && { evidence: [worst.event] }),
  };
  report.violate(info.id, { ...detail, ...when });
}

/**
 * Returns the family with its objectives on measures checked only at the end of a run. A run that misses one then has
 * complete measures, and has checked all other properties.
 */
export function withMeasuresCheckedAtEnd<T extends ProcessTypes>(
  family: PropertyFamily<T>,
): PropertyFamily<T> {
  if (family.properties.every(({ objective }) => objective === undefined)) return family;
  return {
    ...family,
    monitor: (view, report, selected) =>
      family.monitor(view, { ...report, onMeasure: () => undefined }, selected),
  };
}

function missOf(limit: MeasureLimit, value: number): ViolationDetail {
  const isLower = isLowerLimit(limit.statistic);
  return {
    node: null,
    message: `The ${limit.statistic} of ${limit.measure} is too ${isLower ? 'low' : 'high'}.`,
    expected: `at ${isLower ? 'least' : 'most'} ${exactText(limit, limit.limit)}`,
    seen: exactText(limit, value),
  };
}

/** Formats a value for a violation. Reports round its microseconds only as far as it stays distinct from the limit. */
function exactText(limit: MeasureLimit, value: number): string {
  if (!isTime(limit.measure, limit.statistic))
    return limit.statistic === 'share' ? `${Number((value * 100).toPrecision(8))} %` : String(value);
  return `${Math.round(limit.measure.endsWith('Ms') ? value * 1000 : value)} µs`;
}
