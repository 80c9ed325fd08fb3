import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import type { CheckFinding } from '../experiments/verdict/finding.ts';
import { testExcuse } from '../../../sim/testing/test-excuse.ts';
import { ACCEPTED, MINOR, doubtfulFindings, excusedFindings } from '../check-report.ts';
import { Results, reported } from './results.ts';
import { NOTHING_ACCEPTED, findingOf, plannedOf } from './testing/scripted-search.ts';

function resultsOf(findings: readonly CheckFinding[], accept: readonly string[] = []): Results {
  const results = new Results({ ...NOTHING_ACCEPTED, accept }, '.');
  results.record(plannedOf('POST /a'), null, findings);
  return results;
}

function outcomeOf(...given: Parameters<typeof resultsOf>) {
  const results = resultsOf(...given);
  const causes = excusedFindings(results.report('')).map(({ cause }) => cause);
  return { causes, violation: results.major[0] ?? null };
}

testExcuse(ACCEPTED, {
  alone: () => outcomeOf([findingOf('race a', 60)], ['race a']),
  withBug: () => outcomeOf([findingOf('race a', 60), findingOf('repeat a', 60)], ['race a']),
});

testExcuse(MINOR, {
  alone: () => outcomeOf([findingOf('race a', 0)]),
  withBug: () => outcomeOf([findingOf('race a', 0), findingOf('race a', 60)]),
});

it('reports the doubtful example of a minor finding, unless its id is accepted', () => {
  const examples = [findingOf('race a', 0), { ...findingOf('race a', 0), isDoubtful: true }];
  expect(doubtfulFindings(resultsOf(examples, []).report(''))).toHaveLength(1);
  expect(doubtfulFindings(resultsOf(examples, ['race a']).report(''))).toEqual([]);
});

it('divides findings into major, minor and accepted ones, in whichever order they appear', async () => {
  const harms = {
    'race a': [0, 30, 60],
    'race b': [0, 40],
    'hang c': [90],
    'race d': [0, 0],
    'repeat e': [0],
    'race x': [99],
    'race y': [0],
  };
  const all = Object.entries(harms).flatMap(([id, list]) => list.map((harm) => findingOf(id, harm)));
  await fc.assert(
    fc.property(fc.shuffledSubarray(all, { minLength: all.length }), (findings) => {
      const results = resultsOf(findings, ['race y', 'race x', 'race gone']);
      expect(results.major.map((examples) => examples.map(({ finding }) => finding.harm))).toEqual([
        [90],
        [60, 30],
        [40],
      ]);
      expect(results.known.toSorted()).toEqual(['hang c', 'race a ["race",[],[]]']);
      expect(results.report('')).toMatchObject({
        minor: [{ id: 'race d', subjects: [{ route: 'POST /a' }] }, { id: 'repeat e' }],
        accepted: ['race x', 'race y'],
      });
    }),
    { seed: 1, numRuns: 30 },
  );
});

it.each([
  [[], ['race a']],
  [['race a'], ['race c']],
  [['race middleware'], []],
])('reports one finding for an alias, and accepting %j leaves %j', (accept, ids) => {
  const paused = (id: string, harm: number, first: string, pauseAfter: string): CheckFinding =>
    findingOf(id, harm, { alias: 'race middleware', trigger: { schedule: { first, pauseAfter } } as never });
  const findings = [
    paused('race c', 1, 'A', 'update'),
    paused('race b', 2, 'B', 'select'),
    paused('race a', 3, 'A', 'select'),
  ];
  expect(resultsOf(findings, accept).major.map(([{ finding }]) => finding.id)).toEqual(ids);
});

it.each([
  ['a log', [], 'minor'],
  ['no log', ['audit'], 'major'],
])('takes a table for %s in all findings, whichever probe shows its role', (_name, used, expected) => {
  const results = resultsOf([findingOf('half-done a', 60, { minorIfLog: ['audit'] })]);
  expect(results.major).toHaveLength(1);
  results.record(
    plannedOf('PUT /b'),
    { skipped: null, roles: { logLike: ['audit'], used: [], noise: [] } },
    [],
  );
  results.record(plannedOf('PUT /c'), { skipped: null, roles: { logLike: [], used, noise: [] } }, []);
  expect({ major: results.major.length, ...results.report('') }).toMatchObject(
    expected === 'minor'
      ? { major: 0, minor: [{ id: 'half-done a' }], logTables: ['audit'] }
      : { major: 1, minor: [], logTables: [] },
  );
});

it.each([
  [[], ['half-done in POST /a (notices)', 'half-done in POST /a (payments)'], []],
  [['half-done in POST /a (notices)'], ['half-done in POST /a (payments)'], []],
  [['half-done in POST /a (notices, payments)'], [], []],
  [['half-done POST /a'], [], ['half-done in POST /a (notices)', 'half-done in POST /a (payments)']],
])(
  'with the entries %j, the new causes of a route are %j, and its id has covered %j',
  (accept, causeIds, covered) => {
    const findings = ['notices', 'payments'].map((table) =>
      findingOf('half-done POST /a', 60, { defect: { mechanism: 'half-done', tables: [table], calls: [] } }),
    );
    const results = resultsOf(findings, accept);
    const report = results.report('');
    expect(results.conclude(reported).findings.flatMap((each) => each.causeIds)).toEqual(causeIds);
    expect(report.accepted).toEqual(causeIds.length === 0 ? ['half-done POST /a'] : []);
    expect(report.covered.flatMap((each) => each.causeIds)).toEqual(covered);
  },
);

it('gives each route the first reason for a gap, and sorts the routes', () => {
  const results = resultsOf([]);
  results.record(plannedOf('PUT /d'), { skipped: null }, []);
  results.record(plannedOf('PUT /c'), { skipped: null, gap: 'a rate limit' }, []);
  results.record(plannedOf('PUT /b'), { skipped: 'PUT /b fails on its own' }, []);
  results.skip('PUT /b', 'a later reason');
  for (const route of ['PUT /b', 'PUT /a', 'PUT /e']) results.plan(plannedOf(route));
  expect(results.report('no time')).toMatchObject({
    checkedRoutes: ['PUT /c', 'PUT /d'],
    partlyChecked: [{ route: 'PUT /c', reason: 'a rate limit' }],
    unchecked: [
      { route: 'PUT /a', reason: 'no time' },
      { route: 'PUT /b', reason: 'it fails on its own' },
      { route: 'PUT /e', reason: 'no time' },
    ],
    probes: { done: 1, skipped: 2, left: 3 },
  });
});
