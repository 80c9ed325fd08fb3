import { describe, expect, it } from 'vitest';
import { campaignDocument } from '../json/campaign-document.ts';
import { campaignSummary, verboseCampaignSummary } from '../terminal/campaign-summary.ts';
import { plainPaint } from '../terminal/paint.ts';
import { runSummary } from '../terminal/run-summary.ts';
import { passedReport, passedResult, sampleProperties } from '../testing/sample.ts';
import { CampaignTally } from './campaign-tally.ts';
import type { CampaignState, TalliedRun } from './campaign-tally.ts';
import { campaignReport } from '../terminal/campaign-report.ts';
import { runTables } from '../terminal/run-tables.ts';

const FRAME = { scenario: 'chaos', from: 1, to: 2, properties: sampleProperties, required: [] };
const all = ['eviction', 'bootstrap', 'balancer'];

const runOf = (seed: number, drawn: readonly string[]): TalliedRun => ({
  seed,
  result: passedResult,
  observations: new Map([
    ['outageMs', [1_000, 4_000 * seed]],
    ['restartMs', [500]],
  ]),
  faults: 0,
  skipped: 0,
  files: {},
  isRoutine: true,
  features: { drawn, all },
  counts: {
    activity: [
      { name: 'join', times: 2, failed: seed - 1 },
      { name: 'snapshot', times: 0 },
      { name: 'failover', times: 1, maxMs: 3_000 / seed },
      { name: 'outage', times: 2, measure: 'outageMs' },
    ],
    expectedService: {
      condition: 'a quorum',
      expected: { asked: 5 + seed, served: 5, excluded: { pending: seed } },
      inOutages: { asked: 3, served: 1 },
    },
  },
});
const [FIRST, SECOND] = [runOf(1, ['eviction']), runOf(2, ['eviction', 'balancer'])];

function tallyOf(...runs: readonly TalliedRun[]): CampaignTally {
  const tally = new CampaignTally(FRAME);
  for (const run of runs) tally.add(run);
  return tally;
}

const stored = (tally: CampaignTally) => JSON.parse(JSON.stringify(tally.state())) as CampaignState;

describe('the totals of a campaign', () => {
  const summary = tallyOf(FIRST, SECOND).summary(1);

  it.each([
    '  happened   4 join requests (3 granted), 2 failovers in ≤ 3 s',
    '  durations  4 outages: median 1 s, max 8 s (seed 2)',
    '  clients    12 of 19 requests served',
    '             exempt: 4 for lack of a majority, 3 as still pending at the end',
  ])('give the summary the line %s', (line) => {
    expect(campaignSummary(summary, [], plainPaint)).toContain(line);
  });

  it('move to --verbose where a passing summary would exceed 20 lines', () => {
    const activity = Array.from({ length: 20 }, () => ({ name: 'outage', times: 2, measure: 'outageMs' }));
    const long = { ...summary, totals: { ...summary.totals, activity } };
    const short = campaignSummary(long, [], plainPaint);
    expect(short.length).toBeLessThanOrEqual(20);
    expect(short).toContain('  clients    12 of 19 requests served');
    expect(
      verboseCampaignSummary(long, [], plainPaint).filter((line) => line.includes('4 outages')),
    ).toHaveLength(20);
  });

  it('give the full report the features that no run has drawn', () => {
    expect(campaignReport(summary, [], plainPaint)).toContain(
      'Features: 2 of 3 exercised; in no run: bootstrap',
    );
  });

  it('count the runs of each feature in JSON', () => {
    expect(campaignDocument(summary).features).toEqual([
      { name: 'eviction', runs: 2 },
      { name: 'bootstrap', runs: 0 },
      { name: 'balancer', runs: 1 },
    ]);
  });

  it('name the first seed with each maximum in JSON', () => {
    expect(campaignDocument(summary).seedsOfMax).toEqual({ outageMs: 2, restartMs: 1 });
  });

  it('are the same after resuming', () => {
    const resumed = CampaignTally.from(FRAME, stored(tallyOf(FIRST)));
    resumed.add(SECOND);
    expect(resumed.summary(1)).toMatchObject({ totals: summary.totals, seedsOfMax: summary.seedsOfMax });
  });

  it('are the same after merging shards', () => {
    const merged = tallyOf();
    for (const run of [FIRST, SECOND]) merged.append(stored(tallyOf(run)), [run.result.hash], (each) => each);
    expect(merged.summary(1)).toMatchObject({ totals: summary.totals, seedsOfMax: summary.seedsOfMax });
  });
});

it('a run with generated faults has a summary of at most 15 lines, and its features in the full report', () => {
  const drawn = Array.from({ length: 25 }, (_, n) => `feature ${n}`);
  const features = { drawn, all: drawn };
  const report = { ...passedReport, ...runOf(1, drawn), features, duration: 1, next: 'more', explain: 'why' };
  const lines = runSummary(report, plainPaint);
  expect(lines.length).toBeLessThanOrEqual(15);
  expect(lines.join(' ')).not.toContain('feature');
  expect(
    runTables(report, plainPaint)
      .join(' ')
      .replace(/\s+/g, ' ')
      .match(/feature \d+/g),
  ).toEqual(drawn);
});
