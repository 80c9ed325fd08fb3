import { describe, expect, it } from 'vitest';
import type { CampaignSummary } from '../campaign/campaign-summary.ts';
import { CampaignTally } from '../campaign/campaign-tally.ts';
import { outcomes, schemaErrors, testCase, xmlRoot } from '../testing/junit-reader.ts';
import { sampleShrunk } from '../testing/sample-shrunk.ts';
import { passedResult, sampleProperties, sampleViolation, violatedResult } from '../testing/sample.ts';
import { campaignSuite } from './campaign-suite.ts';
import { sampleCampaign } from '../testing/sample-campaign.ts';
import { junitDocument } from './junit-document.ts';

const rerun = ['--nodes', '3'];

/**
 * A campaign over seeds 1..20. The seeds in the first list violate a property, and those in the second
 * violate it differently.
 */
function summaryOf(
  violated: readonly number[],
  required: readonly string[] = [],
  otherwise: readonly number[] = [],
  end: CampaignSummary['end'] = 'ended',
): CampaignSummary {
  const tally = new CampaignTally({
    scenario: 'chaos',
    from: 1,
    to: 20,
    properties: sampleProperties,
    required,
  });
  const other = { ...violatedResult, violation: { ...sampleViolation, message: 'ctrl1 lost its term.' } };
  for (let seed = 1; seed <= (end === 'ended' ? 20 : 8); seed++) {
    const result = violated.includes(seed) ? violatedResult : otherwise.includes(seed) ? other : passedResult;
    const files = result === passedResult ? {} : { trace: `out/chaos-${seed}/trace.jsonl` };
    tally.add({ seed, result, observations: new Map(), faults: 3, skipped: 0, files });
  }
  return tally.summary(5_000, end);
}

const xmlOf = (summary: CampaignSummary): string => junitDocument([campaignSuite(summary, rerun)]);

describe('the JUnit suite of a campaign', () => {
  it('has a case for each property, which passes or is skipped as not exercised', () => {
    expect(outcomes(xmlOf(summaryOf([])))).toEqual({
      completed: 'passed',
      'one-leader-per-term': 'passed',
      'leader-returns': 'skipped',
      'leader-fell': 'passed',
      'log-truncated': 'skipped',
      'log-matching': 'passed',
      'lease-sound': 'skipped',
    });
    const skipped = testCase(xmlOf(summaryOf([])), 'log-truncated').children[0];
    expect(skipped?.attributes['message']).toBe('was never seen in 20 runs');
  });

  it('puts the total time in the "completed" case, and records the seeds, hash and command', () => {
    const summary = summaryOf([]);
    expect(testCase(xmlOf(summary), 'completed').attributes['time']).toBe('5.000');
    const [properties] = xmlRoot(xmlOf(summary)).children[0]?.children ?? [];
    const named = (properties?.children ?? []).map(({ attributes }) => [
      attributes['name'],
      attributes['value'],
    ]);
    expect(Object.fromEntries(named)).toEqual({
      seeds: '1..20',
      runs: '20',
      verdict: 'passed',
      hash: summary.hash,
      events: '16246900',
      virtualSeconds: '6600',
      again: 'npm run sim -- --seeds 1..20 --nodes 3',
    });
  });

  it("names the first failing seed in a failure's message, and gives the details in its text", async () => {
    const summary = summaryOf([3, 5, 6], [], [9]);
    const shrunk = summary.failures.map((each) =>
      each.seed === 3 ? { ...each, shrunk: sampleShrunk } : each,
    );
    const xml = xmlOf({ ...summary, failures: shrunk });
    expect(await schemaErrors(xml)).toEqual([]);
    expect(outcomes(xml)).toMatchObject({ completed: 'passed', 'one-leader-per-term': 'failure' });
    const [failure] = testCase(xml, 'one-leader-per-term').children;
    expect(failure?.attributes).toEqual({
      type: 'violated',
      message: 'seed 3: Term 7 has two leaders: ctrl1 and ctrl3. (4 of 20 runs)',
    });
    await expect(`${failure?.text ?? ''}\n`).toMatchFileSnapshot('../golden/junit-failure.txt');
  });

  it('shows the failure that was shrunk, even if it is not the first of its kind', () => {
    const summary = summaryOf([3, 5, 6]);
    const failures = summary.failures.map((each) =>
      each.seed === 5 ? { ...each, shrunk: sampleShrunk } : each,
    );
    const [failure] = testCase(xmlOf({ ...summary, failures }), 'one-leader-per-term').children;
    expect(failure?.text).toMatch(/^Seed 5$[^]*^Also seeds 3, 6$/m);
    expect(failure?.text).toContain(sampleShrunk.scenario);
  });

  it('has an error where a required property was not exercised', () => {
    const xml = xmlOf(summaryOf([], ['leader-returns']));
    expect(outcomes(xml)).toMatchObject({ 'leader-returns': 'error', 'lease-sound': 'skipped' });
    expect(testCase(xml, 'leader-returns').children[0]?.attributes).toEqual({
      type: 'never-exercised',
      message: 'was never exercised in 20 runs, and is required',
    });
  });

  it('has an error if the campaign was interrupted, but none for properties that were not yet exercised', () => {
    const xml = xmlOf(summaryOf([], ['leader-returns'], [], 'interrupted'));
    expect(outcomes(xml)).toMatchObject({ completed: 'error', 'leader-returns': 'skipped' });
    expect(testCase(xml, 'completed').children[0]?.attributes).toEqual({
      type: 'interrupted',
      message:
        'INTERRUPTED  chaos: interrupted after 8 of 20 seeds, passed so far: no failure, 44 min of virtual time',
    });
  });

  it('reports a violation whose property is not in the list', () => {
    const summary = summaryOf([2]);
    const properties = summary.properties.filter(({ id }) => id !== 'one-leader-per-term');
    expect(outcomes(xmlOf({ ...summary, properties }))).toMatchObject({ 'one-leader-per-term': 'failure' });
  });
});

it.each([
  ['aA', ['Violated in 1 of 2 runs.', 'Seed 2']],
  [
    'ABCDEF',
    [
      'Violated in 6 of 6 runs, in 6 kinds of failure.',
      ...[1, 2, 3, 4, 5].map((n) => `Seed ${n}`),
      'And 1 more kind.',
    ],
  ],
  [
    'A'.repeat(23),
    ['Violated in 23 of 23 runs.', 'Seed 1', expect.stringMatching(/^Also seeds 2, .* 21 and 2 more$/)],
  ],
])('describes at most 5 kinds of failure with 21 seeds each: %s', (runs, expected) => {
  const text = testCase(xmlOf(sampleCampaign(runs)), 'other').children[0]?.text ?? '';
  expect(text.match(/^\w.*|replay/gm)).toEqual(expected);
  expect(text).toMatch(/^Violated/);
});

it.each([
  [0, 9],
  [2, 6],
])('repeats a campaign of seeds 5..9 that made %i runs up to seed %i', (done, last) => {
  const { properties } = campaignSuite({ ...sampleCampaign('.'), seeds: { from: 5, to: 9, done } }, []);
  expect(properties).toContainEqual(['again', `npm run sim -- --seeds 5..${last}`]);
});
