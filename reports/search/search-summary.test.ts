import { expect, it } from 'vitest';
import type { SearchProgress } from '../../sim/index.ts';
import { plainPaint } from '../terminal/paint.ts';
import { violatedReport } from '../testing/sample.ts';
import { sampleShrunk } from '../testing/sample-shrunk.ts';
import { titledReports } from '../testing/titled-reports.ts';
import { searchDocument } from './search-report.ts';
import type { SearchReport } from './search-report.ts';
import { searchSummary } from './search-summary.ts';

const NOTHING = { labels: [], messages: [], timers: [] };

function searchOf(change: Partial<SearchReport>, progress: object = {}): SearchReport {
  const counts: Partial<SearchProgress> = {
    states: 500,
    transitions: 900,
    depth: 6,
    walks: 0,
    alike: [],
    needs: [],
    neverExercised: [],
    isFull: false,
    isComplete: change.ending === undefined,
    found: null,
    ...progress,
  };
  return {
    scenario: 'small',
    seed: 1,
    bounds: { requests: 2, crashes: 0, timers: 1, duplicates: 'any' },
    isNarrowed: false,
    checked: ['safe'],
    unchecked: [],
    ending: 'complete',
    progress: counts as SearchProgress,
    reached: { ...NOTHING, bounds: [] },
    neverReached: null,
    realMs: 500,
    threads: 1,
    memoryBytes: 64 * 2 ** 20,
    lacksMemoryForThreads: false,
    failedSeed: null,
    failure: null,
    ...change,
  };
}

const reached = { ...NOTHING, bounds: ['requests', 'timers'] } as const;
const failure = {
  report: violatedReport,
  context: { chain: sampleShrunk.chain },
  file: 'steps.yaml',
} as SearchReport['failure'];
const SEARCHES = {
  Complete: searchOf({}),
  'Complete, but vacuous': searchOf(
    { reached, unchecked: ['live'], realMs: 2000 },
    { neverExercised: ['safe'], needs: ['now'], alike: [['a', 'b']] },
  ),
  'Complete, but narrow': searchOf({
    isNarrowed: true,
    bounds: { requests: 2, crashes: 0, timers: { retry: 2 }, duplicates: 0 },
    reached: { ...NOTHING, bounds: ['timers.retry', 'timers.other', 'within'] },
    neverReached: { labels: [...'abcdefghijkl'], messages: [], timers: [...'abcdefghijklmn'] },
  }),
  'Out of time and memory': searchOf(
    { ending: 'time', reached, lacksMemoryForThreads: true },
    { isFull: true, walks: 9, needs: ['times'] },
  ),
  'Only walks': searchOf({ ending: 'interrupted', realMs: 2000 }, { states: 1, transitions: 0, walks: 9 }),
  'A seed fails': searchOf({ failedSeed: { seed: 3, property: 'safe', rerun: 'lockstep --seed 3' } }),
  'The shortest path': searchOf(
    { ending: 'violated', failure, reached },
    {
      found: { order: ['a', 'b'], by: 'breadth', isShortest: true },
      neverExercised: ['safe'],
      needs: ['now'],
    },
  ),
  'A walk fails': searchOf(
    { ending: 'violated', failure },
    { depth: 1, found: { order: ['a', 'b', 'c'], by: 'walk', isShortest: false } },
  ),
};

it('words each result of a search, in green only if nothing was left out', async () => {
  const paint = { ...plainPaint, green: (text: string) => `<green>${text}</green>` };
  await expect(titledReports(SEARCHES, (search) => searchSummary(search, paint))).toMatchFileSnapshot(
    '../golden/searches.txt',
  );
});

it('gives the same verdicts as JSON, each with its evidence', () => {
  const { 'Complete, but vacuous': _, ...others } = SEARCHES;
  for (const search of Object.values(others)) {
    const document = searchDocument(search);
    expect(document).toHaveProperty(
      'verdict',
      searchSummary(search, plainPaint)[0]?.split(' ')[0]?.toLowerCase(),
    );
    expect('failedSeed' in document).toBe(search === SEARCHES['A seed fails']);
    expect('counterexample' in document).toBe(search.ending === 'violated');
  }
});

it('keeps the JSON verdict of a vacuous search, but does not call it complete', () => {
  expect(searchDocument(SEARCHES['Complete, but vacuous'])).toMatchObject({
    verdict: 'complete',
    complete: false,
    properties: { neverExercised: ['safe'] },
  });
});
