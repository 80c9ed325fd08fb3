import { describe, expect, it } from 'vitest';
import { CampaignTally } from '../campaign/campaign-tally.ts';
import { passedResult, sampleProperties, violatedResult } from '../testing/sample.ts';
import { campaignReport, campaignVerdictLine } from './campaign-report.ts';
import { campaignDocument } from '../json/campaign-document.ts';
import { sampleCampaign } from '../testing/sample-campaign.ts';
import type { CampaignSummary } from '../campaign/campaign-summary.ts';
import { plainPaint } from './paint.ts';

function tallied(
  violated: (seed: number) => boolean,
  required: readonly string[],
  to = 20,
  done = to,
  skipped: (seed: number) => number = () => 0,
): CampaignTally {
  const tally = new CampaignTally({ scenario: 'chaos', from: 1, to, properties: sampleProperties, required });
  for (let seed = 1; seed <= done; seed++) {
    const result = violated(seed) ? violatedResult : passedResult;
    const files = violated(seed)
      ? { trace: `out/chaos-${seed}/trace.jsonl`, report: `out/chaos-${seed}/report.txt` }
      : {};
    const observations = new Map([['failoverMs', [seed * 100]]]);
    tally.add({ seed, result, observations, faults: 3, skipped: skipped(seed), files });
  }
  return tally;
}

const rerun = ['--nodes', '3'];
const text = (tally: CampaignTally): string =>
  `${campaignReport(tally.summary(5_000), rerun, plainPaint).join('\n')}\n`;

describe('the report of a campaign', () => {
  it('matches the expected text when all runs passed', async () => {
    await expect(text(tallied(() => false, []))).toMatchFileSnapshot('../golden/campaign-passed.txt');
  });

  it('matches the expected text when runs failed', async () => {
    await expect(text(tallied((seed) => seed % 3 === 0, []))).toMatchFileSnapshot(
      '../golden/campaign-violated.txt',
    );
  });

  it('names a required property that was never exercised', async () => {
    await expect(text(tallied(() => false, ['leader-returns']))).toMatchFileSnapshot(
      '../golden/campaign-vacuous.txt',
    );
  });

  it('counts the runs in which parts of the scenario were skipped', () => {
    const tally = tallied(
      () => false,
      [],
      20,
      20,
      (seed) => (seed % 4 === 0 ? 2 : 0),
    );
    expect(text(tally)).toContain(
      '\nSkipped in 5 runs: 10 faults and requests of the scenario, for a node that this run does not have, or after its end.\n',
    );
    expect(campaignDocument(tally.summary(1)).skipped).toEqual({ items: 10, runs: 5 });
    const none = tallied(() => false, []);
    expect(text(none)).not.toContain('Skipped');
    expect(campaignDocument(none.summary(1))).not.toHaveProperty('skipped');
  });

  it('is not vacuous if it was interrupted before a required property was exercised', () => {
    const summary = tallied(() => false, ['leader-returns'], 20, 3).summary(5_000, 'interrupted');
    expect(summary.verdict).toBe('passed');
    const report = campaignReport(summary, rerun, plainPaint).join('\n');
    expect(report).toMatch(/–  leader-returns +eventually +not exercised +0$/m);
    expect(report).not.toMatch(/vacuous|required/i);
  });

  it('fits into 100 columns', () => {
    const widest = Math.max(
      ...text(tallied((seed) => seed > 2, ['leader-returns']))
        .split('\n')
        .map((line) => line.length),
    );
    expect(widest).toBeLessThanOrEqual(100);
  });
});

describe('the verdict of a campaign in one line', () => {
  it('says how many seeds were done if the campaign was interrupted', () => {
    const tally = tallied((seed) => seed === 9, [], 20, 8);
    expect(campaignVerdictLine(tally.summary(1, 'interrupted'), plainPaint)).toBe(
      'INTERRUPTED  chaos: interrupted after 8 of 20 seeds, passed so far: no failure, 44 min of virtual time',
    );
    const failed = tallied((seed) => seed === 9, [], 20, 9);
    expect(campaignVerdictLine(failed.summary(1, 'broken-off'), plainPaint)).toMatch(
      /^VIOLATED {2}chaos: aborted by an error after 9 of 20 seeds, violated so far: 1 failure, /,
    );
    const none = new CampaignTally({
      scenario: 'x',
      from: 1,
      to: null,
      properties: [],
      required: ['y'],
    }).summary(0, 'interrupted');
    expect(campaignVerdictLine(none, plainPaint)).toBe(
      'INTERRUPTED  x: interrupted after 0 seeds, no results: no failure, 0 ms of virtual time',
    );
  });
});

describe('the sections of the report', () => {
  const linesOf = (summary: CampaignSummary, pattern: RegExp): string[] =>
    campaignReport(summary, [], plainPaint)
      .map((line) => line.trim().replace(/ +/g, ' '))
      .filter((line) => pattern.test(line));

  it('numbers the kinds of failure within each property, and names no missing file or sentence', () => {
    expect(linesOf(sampleCampaign('aXba'), /in 4 runs|Bug|undefined|replay|report|also/)).toEqual([
      'one-leader-per-term (kind 1 of 2): 2 failures in 4 runs',
      '1 Bug a.',
      '4 Bug a.',
      'other: 1 failure in 4 runs',
      '2 Bug X.',
      'one-leader-per-term (kind 2 of 2): 1 failure in 4 runs',
      '3 Bug b.',
    ]);
  });

  it.each([
    [17, ''],
    [19, ' and 2 more'],
  ])('names at most 17 of %i failing seeds', (runs, rest) => {
    expect(linesOf(sampleCampaign('a'.repeat(runs)), /also/)).toEqual([
      `also seeds 6, 7, 8, 9, 10, 11, 12, 13, 14, 15, 16, 17${rest}`,
    ]);
  });

  it.each([
    ['ended', [], ['All 3 target states were seen by seed 2.']],
    ['ended', ['x'], ['Up to seed 2, of 3 target states 2 were seen.', 'not seen x']],
    ['interrupted', ['x', 'y'], ['Up to seed 2, of 3 target states 1 was seen.', 'not seen yet x, y']],
  ] as const)('describes a search for states that has %s without %j', (end, missing, expected) => {
    const coverage = { wanted: 3, seen: 3 - missing.length, missing };
    const summary = { ...sampleCampaign('..'), untilReached: true, end, coverage };
    expect(linesOf(summary, /target|not seen/)).toEqual(expected);
    expect(campaignVerdictLine(summary, plainPaint)).toContain(
      `, ${['all', 2, 1][missing.length]} of 3 seen`,
    );
    expect(linesOf({ ...summary, seeds: { from: 1, to: 2, done: 0 } }, /target/)).toEqual([]);
  });

  it.each([
    ['ended', 'VACUOUS', '! log-truncated never 0 but required'],
    ['broken-off', 'ABORTED', '– log-truncated never 0'],
  ] as const)('marks a required state only at the end (%s)', (end, label, row) => {
    const summary = { ...sampleCampaign('.', ['log-truncated']), end };
    expect(linesOf(summary, /chaos|log-truncated +never/)).toEqual([expect.stringContaining(label), row]);
  });

  it('has no heading without rows', () => {
    expect(
      linesOf({ ...sampleCampaign('.'), verdict: 'vacuous', properties: [] }, /Property|Coverage|Required/),
    ).toEqual([]);
  });
});
