import { describe, expect, it } from 'vitest';
import { campaignSummary } from '../terminal/campaign-summary.ts';
import { plainPaint } from '../terminal/paint.ts';
import { passedResult, sampleProperties, sampleViolation, violatedResult } from '../testing/sample.ts';
import type { CampaignState, TalliedRun } from './campaign-tally.ts';
import { CampaignTally } from './campaign-tally.ts';

const frame = { scenario: 'chaos', from: 5, to: 9, properties: sampleProperties, required: [] };
const run: TalliedRun = {
  seed: 5,
  result: passedResult,
  observations: new Map(),
  faults: 3,
  skipped: 0,
  files: {},
};

describe('the tally of a campaign', () => {
  it('is empty before the first run', () => {
    const summary = new CampaignTally(frame).summary(0);
    expect(summary).toMatchObject({
      seeds: { from: 5, to: 9, done: 0 },
      verdict: 'vacuous',
      events: 0,
      measures: {},
    });
    expect(new Set(summary.properties.map(({ status }) => status))).toEqual(new Set(['not-exercised']));
  });

  it('sums events, virtual time and checks, and counts the runs that exercised each property', () => {
    const tally = new CampaignTally(frame);
    tally.add(run);
    tally.add({ ...run, seed: 6 });
    const summary = tally.summary(2_000);
    expect(summary).toMatchObject({
      events: 1_624_690,
      virtualMs: 660_000,
      eventsPerSecond: 812_345,
      virtualPerReal: 330,
    });
    expect(summary.properties[0]).toMatchObject({ exercised: 2_256, runs: 2, status: 'held' });
    expect(summary.properties[1]).toMatchObject({ exercised: 0, runs: 0, status: 'not-exercised' });
  });

  it('counts the runs that tested nothing when other runs tested something', () => {
    const tried = (succeeded: number): NonNullable<TalliedRun['attempts']> => [
      {
        kind: 'requests',
        tried: 30,
        succeeded,
        failures: [{ reason: '404', first: '404', times: 30 - succeeded }],
      },
    ];
    const tally = new CampaignTally(frame);
    const findings = [{ kind: 'other', subjects: [], text: 'something else' }];
    tally.add({ ...run, attempts: tried(3), findings });
    for (const seed of [6, 7]) tally.add({ ...run, seed, attempts: tried(0) });
    const summary = tally.summary(1);
    expect(summary.verdict).toBe('passed');
    expect(summary.vacuous).toEqual([]);
    expect(summary.attention.remarks?.at(-1)).toEqual({
      kind: 'nothing-tested',
      text: 'a run tested nothing: none of 30 requests succeeded: 30 × 404',
      runs: 2,
      firstSeed: 6,
    });
    const shown = campaignSummary(summary, [], plainPaint).join('\n');
    expect(shown).toMatch(
      /warnings {3}a run tested nothing: .*\(2\s+runs, e\.g\. seed 6\)\n +something else/,
    );
  });

  it('keeps a property violated once a run has violated it', () => {
    const tally = new CampaignTally(frame);
    tally.add({ ...run, result: violatedResult });
    tally.add({ ...run, seed: 6 });
    const summary = tally.summary(1);
    expect(summary.verdict).toBe('violated');
    expect(summary.properties[0]?.status).toBe('violated');
    expect(summary.failures).toEqual([
      {
        seed: 5,
        violation: sampleViolation,
        events: violatedResult.events,
        faults: 3,
        skipped: 0,
        files: {},
      },
    ]);
    expect(tally.failures).toBe(1);
    expect(tally.failed.of(sampleViolation.property)).toBe(1);
    expect(tally.failed.of('other')).toBe(0);
  });

  it('computes measures from the observations of all runs, not from per-run summaries', () => {
    const tally = new CampaignTally(frame);
    const result = { ...passedResult, measures: {} };
    tally.add({ ...run, result, observations: new Map([['a', [1, 2, 3]]]) });
    tally.add({
      ...run,
      result,
      observations: new Map([
        ['b', [7]],
        ['a', [1_000]],
      ]),
    });
    expect(tally.summary(1).measures).toEqual({
      a: { n: 4, min: 1, p50: 2, p99: 1_000, max: 1_000, mean: 251.5 },
      b: { n: 1, min: 7, p50: 7, p99: 7, max: 7, mean: 7 },
    });
  });

  it('weights the ratios of all runs by their number of observations', () => {
    const tally = new CampaignTally(frame);
    const ran = (right: number, n: number): TalliedRun => {
      return { ...run, result: { ...passedResult, measures: { accuracy: { n, right, share: right / n } } } };
    };
    tally.add(ran(1, 2));
    tally.add(ran(98, 98));
    expect(tally.summary(1).measures).toEqual({ accuracy: { n: 100, right: 99, share: 0.99 } });
  });

  it('ends the seed range at the last completed seed if no last seed was given', () => {
    const tally = new CampaignTally({ ...frame, to: null });
    expect(tally.summary(1).seeds).toEqual({ from: 5, to: 5, done: 0 });
    tally.add(run);
    tally.add(run);
    expect(tally.summary(1).seeds).toEqual({ from: 5, to: 6, done: 2 });
  });

  it('can be summarised at any time, and then continues to count', () => {
    const tally = new CampaignTally(frame);
    tally.add(run);
    const { hash } = tally.summary(1);
    expect(tally.summary(1).hash).toBe(hash);
    tally.add(run);
    expect(tally.summary(1).hash).not.toBe(hash);
  });

  it('gives the same result when it is saved and restored between runs', () => {
    const runs = [1, 2, 3, 4].map((seed): TalliedRun => {
      const result = {
        ...(seed % 2 === 0 ? passedResult : violatedResult),
        hash: `${seed}`.padStart(16, '0'),
      };
      return { ...run, seed, result, skipped: seed, observations: new Map([['a', [seed, 7]]]) };
    });
    const whole = new CampaignTally(frame);
    for (const each of runs) whole.add(each);
    for (let cut = 0; cut <= runs.length; cut++) {
      const before = new CampaignTally(frame);
      for (const each of runs.slice(0, cut)) before.add(each);
      const written = JSON.parse(JSON.stringify(before.state())) as CampaignState;
      const after = CampaignTally.from(frame, written);
      for (const each of runs.slice(cut)) after.add(each);
      expect(after.summary(1)).toEqual(whole.summary(1));
    }
  });

  it('keeps one finding of each kind as its example: the first, or the one with the highest count', () => {
    const remarksOf = (seeds: readonly number[]): CampaignTally => {
      const tally = new CampaignTally(frame);
      for (const seed of seeds) {
        const times = [3, 9, 9][seed] ?? 1;
        const findings = [
          { kind: 'unanswered', subjects: [], text: `${times} of 9`, times },
          { kind: 'other', subjects: [], text: `${seed}` },
        ];
        tally.add({ ...run, seed, findings });
      }
      return tally;
    };
    const whole = remarksOf([0, 1, 2, 3]);
    expect(whole.summary(1).attention.remarks).toEqual([
      { kind: 'unanswered', text: '9 of 9', times: 9, runs: 4, firstSeed: 1 },
      { kind: 'other', text: '0', runs: 4, firstSeed: 0 },
    ]);
    const sum = remarksOf([0]);
    sum.append(remarksOf([1, 2, 3]).state(), ['', '', ''], (failure) => failure);
    expect(sum.summary(1).attention).toEqual(whole.summary(1).attention);
  });

  it('gives the same result when shards are tallied separately and then merged', () => {
    const findings = [{ kind: 'no-leader', subjects: [], text: 'no leader for 2 min' }];
    const refused = { verb: 'join', code: 'NO_LEADER' };
    const runs = Array.from({ length: 9 }, (_, i): TalliedRun => {
      const result = { ...(i % 3 === 1 ? violatedResult : passedResult), hash: `${i}`.padStart(16, '0') };
      const found = { findings, counts: { refused: [{ ...refused, times: i }] } };
      const observations = new Map([['a', [i / 10, 1e9 / (i + 1)]]]);
      return { ...run, seed: i, result, skipped: i % 2, observations, ...(i > 3 ? found : {}) };
    });
    const tallyOf = (some: readonly TalliedRun[]): CampaignTally => {
      const tally = new CampaignTally(frame);
      for (const each of some) tally.add(each);
      return tally;
    };
    for (let cut = 0; cut <= runs.length; cut += 1) {
      const sum = tallyOf([]);
      for (const part of [runs.slice(0, cut), runs.slice(cut)]) {
        const state = JSON.parse(JSON.stringify(tallyOf(part).state())) as CampaignState;
        sum.append(
          state,
          part.map(({ result }) => result.hash),
          (failure) => failure,
        );
      }
      expect(sum.summary(1)).toEqual(tallyOf(runs).summary(1));
    }
  });
});
