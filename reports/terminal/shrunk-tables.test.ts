import { describe, expect, it } from 'vitest';
import type { DescribedEvent } from '../failure/described-event.ts';
import type { ShrunkReport } from '../run/shrunk-report.ts';
import { sampleShrunk } from '../testing/sample-shrunk.ts';
import { plainPaint } from './paint.ts';
import { shrunkSummary, shrunkTables } from './shrunk-tables.ts';

const event = (words: string): DescribedEvent => ({
  n: 5,
  at: 1_000_000,
  node: 'ann',
  concerns: ['ann'],
  weight: 'routine',
  words,
});

const textOf = (shrunk: ShrunkReport): string =>
  [...shrunkSummary(shrunk, undefined, plainPaint), ...shrunkTables(shrunk, plainPaint)].join('\n');

describe('the report of a shrunk run', () => {
  it.each<[string, Partial<ShrunkReport>, RegExp]>([
    [
      'the nearest passing run',
      { nearestPass: { event: event('wakes; saves'), instead: event('wakes; stops') } },
      /diverges .*\n +failing: .* ann saves\n +passing: .* ann stops\n/,
    ],
    [
      'the robustness',
      { robustness: { runs: 20, seeds: 19, timings: 17, percent: 5 } },
      /fails +with 19 of 20 seeds, and 17 of 20 .* 5 %/,
    ],
    ['the HTML report', { page: 'out/page.html' }, /html +out\/page\.html/],
    ['the text report', { report: 'out/other.txt' }, /report +out\/other\.txt/],
    ["a test's replay command", { replay: 'npx vitest run' }, /replay +npx vitest run/],
    ['the causal chain', { chain: [event('takes the lock')] }, /ann +takes the lock/],
    ['the scenario', { text: 'name: tiny\n' }, /name: tiny/],
  ])('shows %s', (_, part, section) => {
    expect(textOf({ ...sampleShrunk, ...part })).toMatch(section);
    expect(textOf(sampleShrunk)).not.toMatch(section);
  });
});
