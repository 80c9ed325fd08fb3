import { isShare, limitsOf, parseFigure, statisticOf } from '../../sim/index.ts';
import type { DerivedBound, ExcusedChecks, Measure, PropertyInfo, Summary } from '../../sim/index.ts';
import { formatStatistic, measureFormatOf } from '../../sim/format/text/measure-name.ts';
import { count, duration, formatCount } from '../../sim/format/text/number-format.ts';
import { seedText } from '../seed.ts';
import type { Seed } from '../seed.ts';
import { joinRange } from '../text/range.ts';

/** The values for the placeholders in the text beside a headline, such as `{checks}` and `{limit}`. */
interface FigureValues {
  readonly checks: number;
  readonly measures: Readonly<Record<string, Measure>>;
  /** The measure that {@link FigureValues.limit} bounds, which gives it its unit. */
  readonly measure?: string;
  readonly limit?: number;
}

const NO_VALUE = 'n/a';

/**
 * Fills in the placeholders of the text beside a headline. For example, `{checks} check(s)` becomes `12
 * checks`.
 */
export function formatFigure(
  figure: string,
  { checks, measures, measure = '', limit }: FigureValues,
): string {
  let text = '';
  for (const part of parseFigure(figure)) {
    if (part.kind === 'text' || part.kind === 'invalid') text += part.text;
    else if (part.kind === 'statistic') {
      const { measure: name, statistic, upTo = statistic } = part;
      text += joinRange(summaryText(name, statistic, measures), summaryText(name, upTo, measures));
    } else if (part.kind === 'checks') text += count(checks);
    else if (part.kind === 'limit')
      text += limit === undefined ? NO_VALUE : measureFormatOf(measure).format(limit);
    else if (!/(?<![\d,.])1\D*$/.test(text)) text += 's';
  }
  return text;
}

/** Returns the phrases that a campaign adds to a headline's text, if that cites the maximum of one measure. */
export function formatMedianAndSeed(
  figure: string,
  measures: FigureValues['measures'],
  seedsOfMax: Readonly<Record<string, Seed>>,
): string[] {
  const cited = parseFigure(figure).flatMap((part) => (part.kind === 'statistic' ? [part] : []));
  const [{ measure } = { measure: '' }, ...others] = cited.filter(({ statistic }) => statistic === 'max');
  const seed = Object.hasOwn(seedsOfMax, measure) ? seedsOfMax[measure] : undefined;
  if (seed === undefined || others.length > 0) return [];
  const hasMedian = cited.some((each) => each.measure === measure && each.statistic === 'p50');
  return [
    ...(hasMedian ? [] : [`median ${summaryText(measure, 'p50', measures)}`]),
    `max in seed ${seedText(seed)}`,
  ];
}

/**
 * Says what was measured in place of a check that the `settings` rule out: `up to 9.95 s measured; the limit of 3 s does not
 * apply with base_timeout 10 s`. `shown` is the name of the measure to show.
 */
export function formatExemption(
  settings: string,
  { measures, measure = '', limit }: Omit<FigureValues, 'checks'>,
  shown?: string,
): string {
  const promise = limit === undefined ? 'it' : `the limit of ${measureFormatOf(measure).format(limit)}`;
  const exemption = `${promise} does not apply with ${settings}`;
  if (shown === undefined) return exemption;
  const max = summaryText(shown, 'max', measures);
  return `${max === NO_VALUE ? 'nothing measured' : `up to ${max} measured`}; ${exemption}`;
}

/** Counts the exempt checks of one cause: `2 exempt behind a link that stayed slow (for up to 1.2 s)`. */
export function formatExempt({ checks, cause, longestMs }: ExcusedChecks): string {
  const length =
    longestMs === undefined ? '' : ` (for ${checks === 1 ? '' : 'up to '}${duration(longestMs)})`;
  return `${count(checks)} exempt ${cause}${length}`;
}

/** Says that the settings cannot meet a property's own bound on a measure, and why. */
export function formatDerivedBound(
  { reason, seed, runs = 1 }: DerivedBound & { readonly seed?: Seed; readonly runs?: number },
  measure = '',
  bounds: PropertyInfo['bounds'] = {},
): string {
  const own = bounds[measure];
  const documented = `the documented ${own === undefined ? 'limit' : measureFormatOf(measure).format(own)}`;
  if (seed === undefined) return `these settings cannot meet ${documented}: ${reason}`;
  return `the settings of ${formatCount(runs, 'run')} cannot meet ${documented}: in seed ${seedText(seed)}, ${reason}`;
}

/** Formats the statistics that an objective limits: `max 2.7 s (objective 3 s)`. */
export function formatLimits(info: PropertyInfo, measures: FigureValues['measures']): string {
  const texts = limitsOf(info).map((limit) => {
    const value = statisticOf(measures[limit.measure], limit.statistic);
    const measured = value === undefined ? NO_VALUE : formatStatistic(limit, value);
    return `${limit.statistic} ${measured} (objective ${formatStatistic(limit, limit.limit)})`;
  });
  return texts.join(', ');
}

function summaryText(name: string, statistic: keyof Summary, measures: FigureValues['measures']): string {
  const measure = Object.hasOwn(measures, name) ? measures[name] : undefined;
  if (statistic === 'n') return count(measure?.n ?? 0);
  return measure === undefined || isShare(measure)
    ? NO_VALUE
    : measureFormatOf(name).format(measure[statistic]);
}
