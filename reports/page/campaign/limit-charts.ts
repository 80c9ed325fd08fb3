import { isShare } from '../../../sim/index.ts';
import type { PropertyInfo, Summary } from '../../../sim/index.ts';
import { measureFormatOf } from '../../../sim/format/text/measure-name.ts';
import { capitalize, count, formatCount, formatApproximate } from '../../../sim/format/text/number-format.ts';
import type { CampaignSummary } from '../../campaign/campaign-summary.ts';
import { roundStep } from '../../campaign/histogram.ts';
import type { Histogram } from '../../campaign/histogram.ts';
import { STATUS_MARKS } from '../../checklist/checklist-entries.ts';
import { escapeHtml } from '../html.ts';
import { descriptionOf } from './tables.ts';

/**
 * The space above a chart's bars, in pixels. Vertical positions are in pixels, while horizontal ones are
 * percentages, so that text keeps its size at any width.
 */
const TOP = 24;
const BASELINE = 184;
const HEIGHT = BASELINE + 22;

/** The minimum height of a bar in pixels, so that a single outlier stays visible among thousands of samples. */
const MIN_BAR_HEIGHT = 2;

const MAX_X_INTERVALS = 7;
const MAX_Y_INTERVALS = 4;

const STATISTICS = ['p50', 'p99', 'max'] as const;

interface Plot {
  readonly histogram: Histogram;
  readonly statistics: Summary;
  readonly limit: number;
  /** Formats a value with its unit. */
  readonly show: (value: number) => string;
}

/** For each row of the checklist that limits a measure: the histogram of that measure against the limit. */
export function limitCharts(
  { checklist, histograms, measures }: CampaignSummary,
  properties: readonly PropertyInfo[],
): string[] {
  const figures = checklist.rows.flatMap(({ title, status, measure = '', limit }) => {
    const [histogram, statistics] = [histograms.get(measure), measures[measure]];
    if (histogram === undefined || limit === undefined || statistics === undefined || isShare(statistics))
      return [];
    const { label, format } = measureFormatOf(measure);
    const keys = STATISTICS.map(
      (name) => `<span><i class="${name}"></i> ${name} <b>${escapeHtml(format(statistics[name]))}</b></span>`,
    );
    const exempt = histogram.exempt?.reduce((sum, samples) => sum + samples, 0) ?? 0;
    if (exempt > 0)
      keys.push(`<span><i class="exempt"></i> ${count(exempt)} more, exempt from the limit</span>`);
    const isCutShort = status === 'violated' && statistics.max <= limit;
    return [
      '<figure>',
      `<figcaption><h2><span class="${status}">${STATUS_MARKS[status]}</span> ${escapeHtml(title)}</h2>`,
      `<p class="legend"><span>${formatCount(statistics.n, 'sample')}</span> ${keys.join(' ')}</p></figcaption>`,
      ...plot({ histogram, statistics, limit, show: format }),
      `<p class="axis-title">${escapeHtml(descriptionOf(measure, properties) ?? capitalize(label))}</p>`,
      ...(isCutShort
        ? ['<p class="violated">No sample exceeds the limit, but failed runs stop at the violation.</p>']
        : []),
      '</figure>',
    ];
  });
  return figures.length === 0 ? [] : ['<section class="charts">', ...figures, '</section>'];
}

function plot({
  histogram: { from, binWidth, counts, exempt = [] },
  statistics,
  limit,
  show,
}: Plot): string[] {
  const range = binWidth * counts.length;
  const percent = (length: number): string => `${((100 * length) / range).toFixed(2)}%`;
  const x = (value: number): string => percent(value - from);
  const tallest = Math.max(...counts.map((samples, bin) => samples + (exempt[bin] ?? 0)));
  const yStep = Math.max(1, roundStep(tallest / MAX_Y_INTERVALS));
  const yMax = yStep * Math.max(1, Math.ceil(tallest / yStep));
  const y = (samples: number): number => Math.round(BASELINE - ((BASELINE - TOP) * samples) / yMax);
  const vertical = (kind: string, value: number, top: number, bottom = BASELINE): string =>
    `<line class="${kind}" x1="${x(value)}" x2="${x(value)}" y1="${top}" y2="${bottom}"/>`;
  const heightOf = (samples: number): number =>
    samples === 0 ? 0 : Math.max(BASELINE - y(samples), MIN_BAR_HEIGHT);
  const bars = counts.flatMap((checked, bin) => {
    const low = from + bin * binWidth;
    const bar = (kind: string, samples: number, noun: string, bottom: number): string[] => {
      const title = escapeHtml(`${show(low)} to ${show(low + binWidth)}: ${formatCount(samples, noun)}`);
      const place = `x="${x(low + binWidth * 0.05)}" width="${percent(binWidth * 0.9)}" y="${bottom - heightOf(samples)}" height="${heightOf(samples)}"`;
      return samples === 0 ? [] : [`<rect class="${kind}" ${place}><title>${title}</title></rect>`];
    };
    return [
      ...bar(low >= limit && bin > 0 ? 'over' : 'bar', checked, 'sample', BASELINE),
      ...bar('exempt', exempt[bin] ?? 0, 'exempt sample', BASELINE - heightOf(checked)),
    ];
  });
  const anchor = limit - from > range / 2 ? 'end' : 'start';
  const label = escapeHtml(`Histogram of ${count(statistics.n)} samples, limit ${show(limit)}`);
  return [
    `<div class="plot"><svg height="${HEIGHT}" role="img" aria-label="${label}">`,
    `<rect class="beyond" x="${x(limit)}" width="${percent(from + range - limit)}" y="${TOP}" height="${BASELINE - TOP}"/>`,
    `<text transform="translate(-48 ${(TOP + BASELINE) / 2}) rotate(-90)" text-anchor="middle">Samples</text>`,
    ...ticks(0, yMax, yStep).flatMap((samples) => [
      `<line class="grid" x2="100%" y1="${y(samples)}" y2="${y(samples)}"/>`,
      `<text class="y" x="-8" y="${y(samples) + 4}" text-anchor="end">${samples < 10_000 ? count(samples) : formatApproximate(samples)}</text>`,
    ]),
    ...ticks(from, from + range, roundStep(range / MAX_X_INTERVALS)).flatMap((value) => [
      vertical('tick', value, BASELINE, BASELINE + 4),
      `<text class="x" x="${x(value)}" y="${BASELINE + 18}" text-anchor="middle">${escapeHtml(show(value))}</text>`,
    ]),
    ...bars,
    ...STATISTICS.map((name) => vertical(name, statistics[name], TOP)),
    vertical('limit', limit, TOP - 18),
    `<text class="limit" x="${x(limit)}" dx="${anchor === 'end' ? -6 : 6}" y="${TOP - 7}" text-anchor="${anchor}">limit ${escapeHtml(show(limit))}</text>`,
    '</svg></div>',
  ];
}

/** The multiples of `step` from `min` to `max`. */
function ticks(min: number, max: number, step: number): number[] {
  const first = Math.ceil(min / step);
  return Array.from({ length: Math.floor(max / step) - first + 1 }, (_, i) => (first + i) * step);
}
