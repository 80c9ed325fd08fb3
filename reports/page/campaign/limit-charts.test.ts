import { expect, it } from 'vitest';
import { limitCharts } from './limit-charts.ts';

const STATISTICS = { n: 3, min: 100, p50: 100, p99: 120, max: 120, mean: 110 };

/** The chart of a histogram from 100 ms to 140 ms. */
function chart(limit: number | undefined, measures: object = { aMs: STATISTICS }): string {
  const rows = [{ title: 'a', status: 'violated', measure: 'aMs', limit }];
  const histograms = new Map([['aMs', { from: 100, binWidth: 10, counts: [20_000, 1, 0, 0] }]]);
  return limitCharts({ checklist: { rows }, histograms, measures }, []).join('\n');
}

it('needs a limit and the statistics of samples', () => {
  expect({
    withoutLimit: chart(undefined),
    withoutStatistics: chart(1, {}),
    withoutSamples: chart(1, { aMs: { n: 1, right: 1, share: 1 } }),
  }).toEqual({ withoutLimit: '', withoutStatistics: '', withoutSamples: '' });
});

it.each([
  [100, 0, 6, 'over'],
  [120, 50, 6, 'bar'],
  [130, 75, -6, 'bar'],
])('draws the limit %i at %i percent, with its label on the wider side', (limit, x, dx, second) => {
  const svg = chart(limit);
  expect(svg).toContain(`<text class="limit" x="${x}.00%" dx="${dx}"`);
  expect(svg).toContain(`"beyond" x="${x}.00%" width="${100 - x}.00%"`);
  expect(svg.match(/(?<=<rect class=")\w+/g)).toEqual(['beyond', 'bar', second]);
  expect(svg.includes('No sample exceeds')).toBe(limit >= STATISTICS.max);
});

it('keeps an outlier visible, and labels an axis that does not begin at 0', () => {
  expect(chart(120).match(/\d+(?="><title>)/g)).toEqual(['160', '2']);
  expect(chart(120).match(/(?<=class="x"[^>]*>)\d+/g)).toEqual(['100', '110', '120', '130', '140']);
});
