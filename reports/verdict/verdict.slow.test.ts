import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import type { PropertyInfo, PropertyResult } from '../../sim/index.ts';
import type { CampaignEnd, CampaignSummary } from '../campaign/campaign-summary.ts';
import { CampaignTally } from '../campaign/campaign-tally.ts';
import type { CampaignSettings, CampaignState, TalliedRun } from '../campaign/campaign-tally.ts';
import { compareRows } from '../comparison/compare-rows.ts';
import { RowTally } from '../comparison/row-tally.ts';
import { campaignDocument } from '../json/campaign-document.ts';
import { runDocument } from '../json/run-document.ts';
import { campaignSuite } from '../junit/campaign-suite.ts';
import type { JunitSuite } from '../junit/junit-suite.ts';
import { runSuite } from '../junit/run-suite.ts';
import { campaignPage } from '../page/campaign/campaign-page.ts';
import { pageRunOf } from '../page/page-run.ts';
import { campaignSummary } from '../terminal/campaign-summary.ts';
import { plainPaint } from '../terminal/paint.ts';
import { runSummary } from '../terminal/run-summary.ts';
import { passedReport, passedResult, sampleViolation } from '../testing/sample.ts';
import { campaignVerdict } from './campaign-verdict.ts';
import { runVerdict } from './run-verdict.ts';

const IDS = ['first', 'second', 'objective-outage'];
const INFOS = IDS.map((id): PropertyInfo => ({
  id,
  sentence: `${id} holds.`,
  requirements: [],
  kind: 'always',
}));

const RESULTS = {
  held: { status: 'held', exercised: 2 },
  idle: { status: 'not-exercised', exercised: 0 },
  waived: { status: 'not-exercised', exercised: 0, isWaived: true },
  exempt: {
    status: 'not-exercised',
    exercised: 0,
    excused: [{ effect: 'exempt', cause: 'by design', checks: 1 }],
  },
  undecided: {
    status: 'not-exercised',
    exercised: 0,
    isWaived: true,
    undecided: 'too slow',
    remedy: 'Wait.',
  },
  violated: { status: 'violated', exercised: 1 },
} as const satisfies Record<string, Partial<PropertyResult>>;

type Kind = keyof typeof RESULTS;

/** A run, as the result of each property and the number of its two requests that succeeded. */
interface Run {
  readonly kinds: readonly Kind[];
  readonly succeeded: number;
}

interface Campaign {
  readonly runs: readonly Run[];
  readonly required: readonly string[];
  readonly end: CampaignEnd;
}

const kind = fc.oneof(
  { weight: 12, arbitrary: fc.constant<Kind>('held') },
  { weight: 6, arbitrary: fc.constantFrom<Kind>('idle', 'waived', 'exempt') },
  { weight: 2, arbitrary: fc.constant<Kind>('undecided') },
  { weight: 1, arbitrary: fc.constant<Kind>('violated') },
);
const run = fc.record({ kinds: fc.tuple(kind, kind, kind), succeeded: fc.nat(2) });
const campaign = fc.record({
  runs: fc.array(run, { minLength: 1, maxLength: 4 }),
  required: fc.subarray(IDS),
  end: fc.constantFrom<CampaignEnd>('ended', 'ended', 'ended', 'interrupted'),
});

function tallied({ kinds, succeeded }: Run, seed: number): TalliedRun {
  const violated = IDS[kinds.indexOf('violated')];
  const properties = INFOS.map(({ id, kind: of, requirements }, at) => {
    const result: Kind = kinds[at] === 'violated' && id !== violated ? 'held' : kinds[at];
    return { id, kind: of, requirements, ...RESULTS[result] };
  });
  const failures = succeeded === 2 ? [] : [{ reason: '500', first: '500', times: 2 - succeeded }];
  return {
    seed,
    result: {
      ...passedResult,
      properties,
      ...(violated !== undefined && {
        verdict: 'violated',
        violation: { ...sampleViolation, property: violated },
      }),
    },
    attempts: [{ kind: 'requests', tried: 2, succeeded, failures }],
    observations: new Map(),
    faults: 0,
    skipped: 0,
    files: {},
  };
}

function frameOf({ runs, required }: Campaign): CampaignSettings {
  return { scenario: 'sample', from: 1, to: runs.length, properties: INFOS, required };
}

function summaryOf(given: Campaign): CampaignSummary {
  const tally = new CampaignTally(frameOf(given));
  for (const [at, each] of given.runs.entries()) tally.add(tallied(each, at + 1));
  return tally.summary(1, given.end);
}

function comparedVerdict(given: Campaign): string {
  const row = new RowTally(
    { values: ['1'], adjusted: [], advice: { errors: [], warnings: [], measures: [] }, rerun: [] },
    frameOf(given),
  );
  for (const [at, each] of given.runs.entries()) row.add(tallied(each, at + 1));
  const known = { scenario: 'sample', keys: ['key'], seeds: { from: 1, to: given.runs.length }, realMs: 1 };
  return compareRows([row], known, given.end !== 'ended').verdict;
}

const reportOf = (given: Run) => ({ ...passedReport, ...tallied(given, 1), properties: INFOS });

/** What is left of a result when evidence is taken from it. */
const WEAKER: Readonly<Record<Kind, readonly Kind[]>> = {
  held: ['idle', 'exempt', 'undecided'],
  waived: ['idle', 'undecided'],
  exempt: ['idle', 'undecided'],
  idle: ['undecided'],
  violated: ['undecided'],
  undecided: [],
};

function weakened(given: Campaign, choices: readonly number[]): Campaign {
  let next = 0;
  const pick = <T>(...options: readonly T[]): T =>
    options[choices[(next += 1) % choices.length] % options.length];
  return {
    ...given,
    end: pick(given.end, given.end, 'interrupted'),
    runs: given.runs.map(({ kinds, succeeded }) => ({
      kinds: kinds.map((each) => pick(each, each, each, ...WEAKER[each])),
      succeeded: pick(succeeded, succeeded, 0),
    })),
  };
}

describe('taking evidence away', () => {
  it.each<[string, (given: Campaign) => string]>([
    ['a campaign', (given) => campaignVerdict(summaryOf(given)).outcome],
    ['a comparison', comparedVerdict],
    ['a run', ({ runs }) => runVerdict(reportOf(runs[0])).outcome],
  ])('never makes %s pass', async (name, outcomeOf) => {
    const seen = new Set<string>();
    const property = fc.property(campaign, fc.array(fc.nat(59), { minLength: 5 }), (given, choices) => {
      const before = outcomeOf(given);
      seen.add(before);
      expect(before === 'passed' || outcomeOf(weakened(given, choices)) !== 'passed').toBe(true);
    });
    await fc.assert(property, { seed: 1, numRuns: 400 });
    expect([...seen]).toEqual(expect.arrayContaining(['passed', 'incomplete', 'violated']));
    expect(seen.has('vacuous')).toBe(name !== 'a run');
  });
});

it('shards merge to the verdict and the document of one campaign', async () => {
  const property = fc.property(campaign, fc.nat(4), (drawn, cut) => {
    const given = { ...drawn, end: 'ended' } as const;
    const runs = given.runs.map((each, at) => tallied(each, at + 1));
    const merged = new CampaignTally(frameOf(given));
    for (const part of [runs.slice(0, cut), runs.slice(cut)]) {
      const shard = new CampaignTally({ ...frameOf(given), required: [], isPart: true });
      for (const each of part) shard.add(each);
      const stored = JSON.parse(JSON.stringify(shard.state())) as CampaignState;
      merged.append(
        stored,
        part.map(({ result }) => result.hash),
        (failure) => failure,
      );
    }
    expect(campaignVerdict(merged.summary(1))).toEqual(campaignVerdict(summaryOf(given)));
    expect(campaignDocument(merged.summary(1), true)).toEqual(campaignDocument(summaryOf(given), true));
  });
  await fc.assert(property, { seed: 1, numRuns: 200 });
});

const outcomeIn = ({ cases }: JunitSuite, name: string) =>
  cases.find((each) => each.name === name)?.outcome.kind;
const isGreen = (suite: JunitSuite): boolean => suite.cases.every(({ outcome }) => !('message' in outcome));
const tickedIn = (lines: readonly string[]): readonly string[] =>
  IDS.filter((id) => lines.some((line) => line.startsWith(`  ✓ ${id}`)));

describe('the terminal, JSON, JUnit and HTML', () => {
  it('agree on a campaign', async () => {
    const property = fc.property(campaign, (given) => {
      const summary = summaryOf(given);
      const lines = campaignSummary(summary, [], plainPaint);
      const word = lines[0].split(' ')[0].toLowerCase();
      const page = campaignPage(summary, {
        properties: INFOS,
        slowest: [],
        rerun: [],
        linkTo: (path) => path,
      });
      const [lenient, strict] = [false, true].map((flag) => ({
        json: campaignDocument(summary, flag),
        junit: campaignSuite(summary, [], flag),
      }));
      const ticked = tickedIn(lines);

      expect(page).toContain(`<title>${word} `);
      expect(page.toLowerCase()).toContain(` ${word}</strong>`);
      expect(strict.json.verdict).toBe(word);
      expect(isGreen(strict.junit)).toBe(word === 'passed');
      expect(lenient.json.verdict).not.toBe('incomplete');
      expect(lenient.json.verdict === 'passed' && lenient.json.complete).toBe(word === 'passed');
      expect(isGreen(lenient.junit)).toBe(word === 'passed' || word === 'incomplete');
      expect(outcomeIn(lenient.junit, 'completed') === 'held').toBe(lenient.json.complete);
      expect(IDS.filter((id) => outcomeIn(lenient.junit, id) === 'held')).toEqual(ticked);
      expect(
        lenient.json.checklist.filter(({ status }) => status === 'held').map((row) => row.property),
      ).toEqual(ticked);
      expect(IDS.filter((id) => page.includes(`✓</span> <b>${id}</b>`))).toEqual(ticked);
    });
    await fc.assert(property, { seed: 1, numRuns: 150 });
  });

  it('agree on a run without a violation', async () => {
    const property = fc.property(
      run.filter(({ kinds }) => !kinds.includes('violated')),
      (given) => {
        const report = reportOf(given);
        const lines = runSummary(report, plainPaint);
        const word = lines[0].split(' ')[0].toLowerCase();
        const [page, suite] = [pageRunOf(report, null, 'found'), runSuite(report, null)];

        expect(page.verdict).toBe(word);
        expect(runDocument(report, true).verdict).toBe(word);
        expect(runDocument(report)).toMatchObject({ verdict: 'passed', complete: word === 'passed' });
        expect(outcomeIn(suite, 'completed')).toBe(word === 'passed' ? 'held' : 'skipped');
        expect(isGreen(runSuite(report, null, true))).toBe(word === 'passed');
        expect(IDS.filter((id) => outcomeIn(suite, id) === 'held')).toEqual(tickedIn(lines));
        expect(page.checklist.filter(({ status }) => status === 'held').map(({ title }) => title)).toEqual(
          tickedIn(lines),
        );
      },
    );
    await fc.assert(property, { seed: 1, numRuns: 100 });
  });
});

describe('a campaign with undecided checks', () => {
  const runsOf = (...kinds: readonly Kind[]) =>
    kinds.map((each): Run => ({ kinds: [each, 'held', 'held'], succeeded: 2 }));

  it('is incomplete, and names their count, one seed and the remedy', () => {
    const summary = summaryOf({
      runs: runsOf('held', 'undecided', 'undecided'),
      required: IDS,
      end: 'ended',
    });
    expect(campaignSummary(summary, [], plainPaint).join('\n')).toMatch(
      /^INCOMPLETE .*\n {2}undecided +first, too slow \(2 runs, e\.g\. seed 2\)\n +Wait\.\n/,
    );
  });

  it('is vacuous if no run has decided a required property', () => {
    expect(summaryOf({ runs: runsOf('waived', 'undecided'), required: IDS, end: 'ended' }).verdict).toBe(
      'vacuous',
    );
  });
});

it('a campaign is incomplete if a program never starts with some seeds', () => {
  const given: Campaign = { runs: [], required: [], end: 'ended' };
  const tally = new CampaignTally({ ...frameOf(given), to: 2 });
  const started = { node: 'app', starts: 1, ends: 0, lastError: null };
  for (const [at, program] of [started, { ...started, ends: 1, neverStarted: { log: [] } }].entries())
    tally.add({ ...tallied({ kinds: ['held', 'held', 'held'], succeeded: 2 }, at + 1), programs: [program] });
  expect(campaignVerdict(tally.summary(1))).toMatchObject({
    outcome: 'incomplete',
    undecided: [{ key: 'the start of app', runs: 1, firstSeed: 2 }],
  });
});
