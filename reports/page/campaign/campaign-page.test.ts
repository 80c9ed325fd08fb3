import { describe, expect, it } from 'vitest';
import type { PropertyInfo, RunResult } from '../../../sim/index.ts';
import { CampaignTally } from '../../campaign/campaign-tally.ts';
import type { CampaignState } from '../../campaign/campaign-tally.ts';
import { passedResult, sampleProperties, violatedResult } from '../../testing/sample.ts';
import { sampleCampaign } from '../../testing/sample-campaign.ts';
import type { CampaignSummary } from '../../campaign/campaign-summary.ts';
import { campaignPage } from './campaign-page.ts';

const HOSTILE = '</style><img src=x onerror="alert(1)">';

it('shows the seeds, the failures with links to their pages, and measures with their bounds', () => {
  const [first, ...others] = sampleProperties;
  if (first === undefined || violatedResult.violation === null) throw new Error('the sample has changed');
  const properties = [{ ...first, bounds: { failoverMs: 3_000 } }, ...others];
  const tally = new CampaignTally({ scenario: HOSTILE, from: 1, to: 3, properties, required: [] });
  const common = { faults: 2, skipped: 0, observations: new Map([['failoverMs', [1_000, 2_000]]]) };
  tally.add({ ...common, seed: 1, result: passedResult, files: {} });
  const violation = { ...violatedResult.violation, message: HOSTILE };
  const page = 'reports/out/x-2/report.html';
  tally.add({ ...common, seed: 2, result: { ...violatedResult, violation }, files: { page } });
  tally.add({ ...common, seed: 3, result: { ...violatedResult, violation }, files: {} });
  const text = campaignPage(tally.summary(1_000), {
    properties,
    slowest: [{ seed: 3, realMs: 500, events: 9 }],
    rerun: ['--scenario', HOSTILE],
    linkTo: (path) => `to ${path}`,
  });
  expect(text).not.toContain('<img');
  expect(text.match(/<\/style>/g)).toHaveLength(1);
  expect(text).not.toContain('<script');
  expect(text).toContain('href="to reports&#47;out&#47;x-2&#47;report.html">seed 2</a>');
  expect(text).toContain('<summary>seed 3</summary><code>npm run sim -- --seed 3 ');
  expect(text.match(/<(?:i|a)(?: class="violated")? title="\d[^>]*>/g)).toHaveLength(3);
  expect(text).toMatch(/Failover <code>failoverMs<\/code><\/td><td>6<\/td>.*<b class="held">3 s/);
});

describe('a campaign with a headline that limits a measure', () => {
  const property: PropertyInfo = {
    id: 'converges',
    sentence: 'It converges.',
    requirements: [],
    kind: 'eventually',
    bounds: { checkedMs: 3_000 },
    measureDescriptions: { allMs: HOSTILE },
    headline: {
      title: 'convergence',
      position: 0,
      kind: 'main',
      measure: 'checkedMs',
      figure: 'max {checkedMs.max}',
    },
  };
  const frame = { scenario: 'test', from: 1, to: 2, properties: [property], required: [] };

  function tallied(
    values: readonly number[],
    violation: RunResult['violation'] = null,
    info = property,
  ): CampaignTally {
    const tally = new CampaignTally({ ...frame, properties: [info] });
    const status = violation === null ? 'held' : 'violated';
    const properties = [
      { id: 'converges', requirements: [], kind: 'eventually', status, exercised: 1 },
    ] as const;
    tally.add({
      seed: 1,
      faults: 0,
      skipped: 0,
      files: {},
      latency: [50_000, 200_000],
      result: { ...passedResult, properties, violation },
      observations: new Map([
        ['checkedMs', values],
        ['allMs', [...values, 4_340]],
      ]),
    });
    return tally;
  }

  const pageOf = (tally: CampaignTally): string =>
    campaignPage(tally.summary(1), { properties: [property], slowest: [], rerun: [], linkTo: String });
  const matches = (text: string, pattern: RegExp): unknown[] =>
    [...text.matchAll(pattern)].map(([, first]) => first);
  const failure = violatedResult.violation && { ...violatedResult.violation, property: 'converges' };

  it('starts with the checklist and the chart, which the counts follow', () => {
    expect(pageOf(tallied([550, 2_150]))).toMatch(
      /<\/h1>\n<ul.*\n<li>.*✓.*convergence.*max 2.15 s.*\n<\/ul>\n<section class="charts">[^]*latency 50.*200 ms/,
    );
  });

  it('draws the samples and the limit on labelled axes', () => {
    const text = pageOf(tallied([550, 560, 2_150]));
    expect(matches(text, /<title>([^<]*samples?)</g)).toEqual([
      '500 ms to 600 ms: 2 samples',
      '2.1 s to 2.2 s: 1 sample',
    ]);
    expect(matches(text, /<text class="x"[^>]*>([^<]*)/g)).toEqual([
      '0 ms',
      '500 ms',
      '1 s',
      '1.5 s',
      '2 s',
      '2.5 s',
      '3 s',
    ]);
    expect(matches(text, /<text class="y"[^>]*>([^<]*)/g)).toEqual(['0', '1', '2']);
    expect(matches(text, /<line class="limit" x1="([^"]*)/g)).toEqual(
      matches(text, /<text class="x" x="([^"]*)[^>]*>3 s/g),
    );
    expect(text).toContain('>limit 3 s<');
  });

  it('folds a measure without a limit, and shows its description as text', () => {
    const text = pageOf(tallied([550]));
    expect(text).toMatch(
      /<details><summary>2 measures without a limit[^]*allMs<\/code><small>&#60;.*4\.34 s<\/td><\/tr>/,
    );
    expect(text).not.toContain('<img');
    expect(text).not.toContain('class="violated"');
  });

  it('marks samples above the limit, and not those at the limit', () => {
    const text = pageOf(tallied([3_000, 3_001], failure));
    expect(matches(text, /<rect class="(bar|over)"/g)).toEqual(['bar', 'over']);
    expect(text).toContain('<h3>convergence &#8250; converges');
    expect(text).not.toContain('stop at the violation');
  });

  it('shows the exempt samples in their own colour, and not as failures', () => {
    const text = pageOf(
      tallied([550], null, { ...property, headline: { ...property.headline, measureIfExempt: 'allMs' } }),
    );
    expect(matches(text, /<rect class="(bar|over|exempt)"/g)).toEqual(['bar', 'exempt']);
    expect(text).toContain('4.2 s to 4.4 s: 1 exempt sample');
    expect(text).toContain('1 more, exempt from the limit');
  });

  it('explains why a failed headline has no sample above its limit', () => {
    expect(pageOf(tallied([550], failure))).toContain('stop at the violation');
  });

  it('has the same chart after resuming and merging', () => {
    const stored = (values: number[]): CampaignState =>
      JSON.parse(JSON.stringify(tallied(values).state())) as CampaignState;
    const merged = CampaignTally.from(frame, stored([550]));
    merged.append(stored([2_150, 560]), [], (each) => each);
    const { histograms } = merged.summary(1);
    expect([...histograms.keys()]).toEqual(['checkedMs']);
    expect(histograms).toEqual(tallied([550, 560, 2_150]).summary(1).histograms);
  });
});

describe('the sections of the page', () => {
  const found = (summary: CampaignSummary, pattern: RegExp): string[] =>
    campaignPage(summary, { properties: [], slowest: [], rerun: [], linkTo: String })
      .replace(/&#(\d+);/g, (_, code: string) => String.fromCodePoint(Number(code)))
      .match(pattern) ?? [];

  it.each<[string[], Partial<CampaignSummary>, string[]]>([
    [[], {}, ['✓ Passed']],
    [['lease-sound'], { verdict: 'passed', end: 'interrupted' }, ['– Interrupted']],
    [
      ['lease-sound', 'log-matching'],
      {},
      ['– Vacuous', expect.stringMatching(/^vacuous: lease-sound was never exercised/)],
    ],
    [[], { verdict: 'vacuous', vacuous: ['no reply'] }, ['– Vacuous', 'vacuous: no reply']],
  ])('explains the verdict if %j are required, with %j', (required, fields, expected) => {
    const summary = { ...sampleCampaign('.', required), ...fields };
    expect(found(summary, /(?<=<strong [^>]*>|<p class="not-exercised">)[^<]*/g)).toEqual(expected);
  });

  it('leaves out what is empty or unknown', () => {
    const checklist = { rows: [], others: { held: 0, notExercised: 0 } };
    expect(found({ ...sampleCampaign(''), checklist }, /Injected|<ul|>Seeds|>Failures|"charts"/g)).toEqual(
      [],
    );
    expect(found({ ...sampleCampaign('.'), injected: null }, /Injected/g)).toEqual([]);
  });

  it('lists the first 50 seeds of each kind of failure', () => {
    const seeds = Array.from({ length: 51 }, (_, at) => `seed ${at + 1}`);
    expect(found(sampleCampaign(`a${'b'.repeat(52)}`), /(?<=<summary>)seed \d+|and \d+ more/g)).toEqual([
      ...seeds,
      'and 2 more',
    ]);
  });

  it('has cells for the first 5,000 seeds', () => {
    const summary = { ...sampleCampaign('.'), seeds: { from: 1, to: 6000, done: 6000 } };
    expect(found(summary, /first \S+ seeds|title="500\d"/g)).toEqual(['first 5,000 seeds', 'title="5000"']);
  });
});
