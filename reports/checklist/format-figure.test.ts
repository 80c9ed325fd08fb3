import { expect, it } from 'vitest';
import { passedResult } from '../testing/sample.ts';
import { formatFigure } from './format-figure.ts';

it.each([
  ['{checks} check(s), 2 run(s)', '1 check, 2 runs'],
  ['{failoverMs.n} failover(s) in 0.1 day(s)', '11 failovers in 0.1 days'],
  ['{failoverMs.max} of {limit}', '6.02 s of n/a'],
  ['{missing.n} {missing.max} {constructor.max} {statusAccuracy.max}', '0 n/a n/a n/a'],
  ['{unknown}', '{unknown}'],
])('fills in %j as %j', (figure, text) => {
  expect(formatFigure(figure, { checks: 1, measures: passedResult.measures })).toBe(text);
});

it.each([
  { max: 10_000, range: '10 s' },
  { max: 12_000, range: '10–12 s' },
])('formats the range of a measure as $range', ({ max, range }) => {
  const measures = { waitMs: { n: 2, min: 10_000, p50: 10_000, p99: max, max, mean: 10_000 } };
  expect(formatFigure('{waitMs.range}', { checks: 1, measures })).toBe(range);
});
