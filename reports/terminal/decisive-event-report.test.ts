import { expect, it } from 'vitest';
import { titledReports } from '../testing/titled-reports.ts';
import { decisiveEventReport } from './decisive-event-report.ts';
import type { DecisiveEvent } from './decisive-event-report.ts';
import { plainPaint } from './paint.ts';

function between(first: number, last: number, node: string | null = null): DecisiveEvent {
  const event = (n: number) =>
    ({
      n,
      at: n * 1000,
      node,
      concerns: [],
      weight: 'fault',
      words: node === null ? 'FAULT crash ann' : 'starts',
    }) as const;
  return {
    scenario: 'chaos',
    seed: 7,
    property: 'safe',
    last: 90,
    isCertain: false,
    events: { first: event(first), last: event(last) },
    rise: [
      { after: first - 1, runs: 8, failed: 1 },
      { after: last, runs: 8, failed: 6 },
    ],
    runs: 16,
    realMs: 2000,
  };
}

it('words each result of the search for the decisive event', async () => {
  const untried = { after: 0, runs: 0, failed: 0 };
  const certain = { after: 0, runs: 8, failed: 8 };
  const text = titledReports<DecisiveEvent>(
    {
      'One fault': { ...between(5, 5), page: 'run.html', next: 'lockstep replay' },
      'The only event': { ...between(1, 1, 'ann'), last: 1 },
      'The first half': between(1, 45),
      'The second half': between(45, 90),
      'No result': { ...between(1, 90), rise: [untried, { ...untried, after: 90 }] },
      'Every run fails': { ...between(1, 90), isCertain: true, rise: [certain, certain] },
    },
    (found) => decisiveEventReport(found, plainPaint),
  );
  await expect(text).toMatchFileSnapshot('../golden/decisive-events.txt');
});
