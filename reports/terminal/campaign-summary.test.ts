import { describe, expect, it } from 'vitest';
import { CampaignTally } from '../campaign/campaign-tally.ts';
import type { CampaignSummary } from '../campaign/campaign-summary.ts';
import { passedResult, sampleProperties, violatedResult } from '../testing/sample.ts';
import { sampleShrunk } from '../testing/sample-shrunk.ts';
import { campaignSummary } from './campaign-summary.ts';
import { sampleCampaign } from '../testing/sample-campaign.ts';
import { plainPaint } from './paint.ts';

function summaryOf(violated: (seed: number) => boolean, required: readonly string[] = []): CampaignSummary {
  const tally = new CampaignTally({
    scenario: 'chaos',
    from: 1,
    to: 20,
    properties: sampleProperties,
    required,
  });
  const refused = [...'ABCDEFGHIJ'].map((code) => ({ verb: 'join', code, times: 3 }));
  for (let seed = 1; seed <= 20; seed++) {
    const chain = [{ n: 9, at: 5_000_000, node: null, words: `crash ctrl1 with seed ${seed}` }];
    const files = { trace: `out/chaos-${seed}/trace.jsonl`, report: `out/chaos-${seed}/report.txt`, chain };
    tally.add({
      seed,
      result: violated(seed) ? violatedResult : passedResult,
      observations: new Map(),
      faults: 3,
      skipped: 0,
      counts: { refused },
      files: violated(seed) ? files : {},
    });
  }
  return tally.summary(5_000);
}

const linesOf = (summary: CampaignSummary): string[] =>
  campaignSummary(summary, ['--nodes', '3'], plainPaint);

describe('the summary of a campaign', () => {
  it('has at most 20 lines of 80 columns after a pass, and suggests the next seeds', () => {
    const lines = linesOf(summaryOf(() => false));
    expect(lines[0]).toMatch(/^PASSED {2}chaos: 20 runs/);
    expect(lines.length).toBeLessThanOrEqual(20);
    expect(Math.max(...lines.map((line) => line.length))).toBeLessThanOrEqual(80);
    expect(lines).toContain('             and 3 more, with --verbose');
    expect(lines.at(-1)).toBe('  next       npm run sim -- --seeds 21..40 --nodes 3');
  });

  it('names the situations that were reached, if they are few', () => {
    const summary = summaryOf(() => false);
    const unlisted = { ...summary, checklist: { ...summary.checklist, rows: [] } };
    expect(linesOf(unlisted)).toContain('  coverage   1 of 2 situations of interest reached: leader-fell');
  });

  it('names the required properties that a vacuous campaign did not exercise', () => {
    const text = linesOf(summaryOf(() => false, ['leader-returns']))
      .join(' ')
      .replace(/\s+/g, ' ');
    expect(text).toMatch(
      /^VACUOUS .* leader-returns was never exercised, but is required: Once a majority works/,
    );
  });

  it('names the settings that exempt a required property', () => {
    const summary = summaryOf(() => false, ['leader-returns']);
    const properties = summary.properties.map((each) => ({ ...each, exemption: 'loss 20 %' }));
    expect(
      linesOf({ ...summary, properties })
        .join('\n')
        .replace(/\s+/g, ' '),
    ).toContain('but is required: It does not apply with loss 20 %.');
  });

  it('does not list unexercised properties after a failure', () => {
    expect(linesOf(summaryOf(() => true, ['leader-returns'])).join('\n')).not.toContain('required, but');
  });

  it('shows the first failure, its causal chain and its replay command before the statistics', async () => {
    const lines = linesOf(summaryOf((seed) => seed % 3 === 0));
    await expect(`${lines.join('\n')}\n`).toMatchFileSnapshot('../golden/campaign-summary-violated.txt');
  });

  it('says when shrinking ran out of time, and names each report once', () => {
    const summary = summaryOf((seed) => [3, 6].includes(seed));
    const shrunk = { ...sampleShrunk, ending: 'out-of-time' } as const;
    const failures = summary.failures.map((failure) => ({
      ...failure,
      shrunk: { ...shrunk, report: `${failure.seed}.txt` },
    }));
    const lines = linesOf({ ...summary, failures }).map((line) => line.trim());
    const left = `time limit reached at ${sampleShrunk.after.requests} requests: --shrink-for 5m may find a smaller run`;
    expect(lines.filter((line) => line === left)).toHaveLength(2);
    expect(lines.filter((line) => line.endsWith('.txt'))).toEqual(['report     3.txt', '6.txt']);
  });

  it('begins with the failure whose shrunk run is the smallest', () => {
    const summary = summaryOf((seed) => [3, 6, 9].includes(seed));
    const shrunkTo = [undefined, 2, 1];
    const failures = summary.failures.map((failure, at) => {
      const faults = shrunkTo[at];
      if (faults === undefined) return failure;
      return { ...failure, shrunk: { ...sampleShrunk, after: { ...sampleShrunk.after, faults } } };
    });
    const lines = linesOf({ ...summary, failures });
    expect(lines.filter((line) => / {2}seed \d/.test(line))).toEqual([
      expect.stringContaining('seed 9, shrunk'),
    ]);
  });

  it('shows the shrunk run, if there is one, before the statistics', () => {
    const summary = summaryOf((seed) => seed === 3);
    const failures = summary.failures.map((failure) => ({ ...failure, shrunk: sampleShrunk }));
    const lines = linesOf({ ...summary, failures });
    expect(lines).toContain('one-leader-per-term  seed 3, shrunk to 1 fault of 27 and 3 nodes of 6');
    expect(lines).toContain('  0:08.000000  fault  pause ctrl1 for 6 s');
    expect(lines.slice(0, lines.lastIndexOf('')).slice(-3)).toEqual([
      '  replay     npm run sim -- replay out/chaos-3/shrunk/trace.jsonl',
      '  why        npm run sim -- why out/chaos-3/shrunk/trace.jsonl',
      '  keep       npm run sim -- --seed 7 --scenario out/chaos-3/scenario.yaml --keep',
    ]);
  });

  it('counts the requests of a shrunk run that had no faults', () => {
    const summary = summaryOf((seed) => seed === 3);
    const [before, after] = [sampleShrunk.before, sampleShrunk.after].map((size) => ({
      ...size,
      faults: 0,
      nodes: 3,
    }));
    const failures = summary.failures.map((failure) => ({
      ...failure,
      shrunk: { ...sampleShrunk, before, after },
    }));
    expect(linesOf({ ...summary, failures })).toContain(
      'one-leader-per-term  seed 3, shrunk to 2 requests of 100',
    );
  });

  it('does not mention nodes if shrinking removed none', () => {
    const summary = summaryOf((seed) => seed === 3);
    const after = { ...sampleShrunk.after, nodes: sampleShrunk.before.nodes };
    const failures = summary.failures.map((failure) => ({ ...failure, shrunk: { ...sampleShrunk, after } }));
    expect(linesOf({ ...summary, failures })).toContain(
      'one-leader-per-term  seed 3, shrunk to 1 fault of 27',
    );
  });
});

describe('the facts of the summary', () => {
  const found = (summary: CampaignSummary, pattern: RegExp): string[] =>
    linesOf(summary).join(' ').replace(/\s+/g, ' ').match(pattern) ?? [];
  const goal = (id: string, runs: number, required = true) => ({ id, kind: 'always', runs, required });

  it.each([
    ['abcd', []],
    ['abcde', ['and 1 more kind']],
  ])('names four kinds of failure among %s', (runs, rest) => {
    const named = [...'abcd'].map((kind, at) => `seed ${at + 1} Bug ${kind}`);
    expect(found(sampleCampaign(runs), /(?<=run: )seed \d Bug \w|and \S+ more kind/g)).toEqual([
      ...named,
      ...rest,
    ]);
  });

  it.each([
    ['abc', 'ended', ['goal-a', 'goal-b', 'goal-c']],
    ['abcd', 'ended', ['goal-a', 'goal-b', 'goal-c', 'and 1 more']],
    ['abcd', 'interrupted', []],
  ] as const)('names three of the missed goals %s once the campaign has ended (%s)', (ids, end, expected) => {
    const properties = [
      goal('goal-x', 0, false),
      goal('goal-y', 1),
      ...[...ids].map((id) => goal(`goal-${id}`, 0)),
    ];
    expect(found({ ...sampleCampaign('.'), properties, end }, /goal-\w|and \d more/g)).toEqual(expected);
  });

  it('names required properties that fewer than 5 % of the runs exercised', () => {
    const properties = [goal('goal-a', 1), goal('goal-b', 2), goal('goal-c', 1, false)];
    expect(found({ ...sampleCampaign('.'.repeat(40)), properties }, /goal-\w in \d/g)).toEqual([
      'goal-a in 1',
    ]);
  });

  it.each<[string, Partial<CampaignSummary>, string[]]>([
    ['..', {}, ['--seeds 3..4']],
    ['', {}, []],
    ['..', { end: 'interrupted' }, []],
    ['.'.repeat(19), { verdict: 'vacuous' }, ['--seeds 20..38']],
    ['.'.repeat(20), { verdict: 'vacuous' }, ['--seed 1']],
    ['..', { verdict: 'vacuous', vacuous: ['nothing ran'] }, ['--seed 1']],
    ['aab.', {}, ['--until-sure 1/4']],
    ['aab.', { end: 'interrupted' }, []],
    ['.a', { untilFailure: true }, []],
  ])('suggests after the runs %j with %j: %j', (runs, fields, expected) => {
    expect(
      found({ ...sampleCampaign(runs), ...fields }, /(?<=(?:next|retest) npm run sim -- )\S+ \S+/g),
    ).toEqual(expected);
  });

  it.each([
    ['out-of-work', ['work limit']],
    ['nothing-left', []],
  ] as const)('names the limit of shrinking that ended as %s', (ending, expected) => {
    const summary = sampleCampaign('a');
    const failures = [{ ...summary.failures[0], shrunk: { ...sampleShrunk, ending } }];
    expect(found({ ...summary, failures }, /\w+ limit/g)).toEqual(expected);
  });
});
