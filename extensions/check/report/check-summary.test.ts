import { expect, it } from 'vitest';
import { leftOut } from '../experiments/lab/gap.ts';
import { checkVerdict } from '../check-verdict.ts';
import { plainPaint } from '../../../reports/index.ts';
import { OUT_OF_TIME } from '../check-report.ts';
import { checkResult } from '../check-verdict.ts';
import type { CheckReport } from '../check-report.ts';
import type { PlannedProbe } from '../experiments/plan/plan-probes.ts';
import type { Probe, ProbeEnd } from '../experiments/probes/probe.ts';
import { subject } from '../experiments/verdict/testing/outcomes.ts';
import { Results } from '../search/results.ts';
import { findingOf } from '../search/testing/scripted-search.ts';
import { checkAnnotations } from './check-annotations.ts';
import { checkDocument } from './check-document.ts';
import { checkSuite } from './check-suite.ts';
import { checkSummary } from './check-summary.ts';

const RAN: ProbeEnd = { skipped: null };

const plannedFor = (routes: string): PlannedProbe => ({
  key: routes,
  priority: 0,
  probe: { subjects: routes.split(' and ').map(subject) } as Partial<Record<keyof Probe, unknown>> as Probe,
});
const newResults = (requiresComplete = false): Results =>
  new Results({ accept: [], ignore: [], prefix: null, requiresComplete }, '.');

/** The report after probes of these routes have ended in these ways. Null: it has not run. */
function reportOf(ends: Record<string, ProbeEnd | null>, rest: Partial<CheckReport> = {}): CheckReport {
  const results = newResults();
  for (const [routes, end] of Object.entries(ends)) {
    const planned = plannedFor(routes);
    results.plan(planned);
    results.record(planned, end, []);
  }
  return {
    system: 'system.ts',
    source: 'flow',
    requests: 2,
    acceptFile: 'check.yaml',
    experiments: 9,
    realMs: 5,
    findings: [],
    unproven: [],
    unprovenRoutes: [],
    backgroundTables: [],
    uncompared: [],
    notes: [],
    shard: null,
    isInterrupted: false,
    ...results.report(OUT_OF_TIME),
    ...rest,
  };
}

const summaryOf = (report: CheckReport): string =>
  checkSummary(report, plainPaint, false).join('\n').replace(/ +/g, ' ');
const passedCases = (report: CheckReport): string[] =>
  checkSuite(report).cases.flatMap(({ name, outcome }) => (outcome.kind === 'held' ? name : []));

it('passes if everything has run, or did not apply', () => {
  const report = reportOf({
    'PUT /a': RAN,
    'PUT /b': RAN,
    'PUT /a and PUT /b': { skipped: 'no', isInapplicable: true },
  });
  expect(summaryOf(report)).toMatch(/^PASSED no new major finding in 2 routes/);
  expect(checkDocument(report)).toMatchObject({ verdict: 'passed', complete: true });
  expect(passedCases(report)).toEqual(['completed', 'PUT /a', 'PUT /b']);
});

it.each<[string, CheckReport, string, string]>([
  [
    'a route has not run',
    reportOf({ 'PUT /a': RAN, 'PUT /b': null }),
    '1 of 2 routes and 1 of 2 combinations',
    'PUT /b: the time ran out',
  ],
  [
    'a pair has not run',
    reportOf({ 'PUT /a': RAN, 'PUT /b': RAN, 'PUT /c': RAN, 'PUT /b and PUT /c': null }),
    '3 of 3 routes and 3 of 4 combinations',
    '1 combination, the least promising: raise --for',
  ],
  [
    'a rate limit has refused experiments',
    reportOf({ 'PUT /a': RAN, 'PUT /b': { skipped: null, gap: 'a rate limit (429)' } }),
    '2 of 2 routes and 1 of 2 combinations',
    'PUT /b (in part): a rate limit (429)',
  ],
  [
    'a finding is not proven',
    reportOf({ 'PUT /a': RAN, 'PUT /b': RAN }, { unproven: ['race PUT /b (t)'], unprovenRoutes: ['PUT /b'] }),
    '2 of 2 routes and 2 of 2 combinations',
    'unproven race PUT /b (t)',
  ],
])('is incomplete if %s', (_name, report, extent, reason) => {
  expect(summaryOf(report).split('\n')[0]).toBe(`INCOMPLETE no new major finding; checked ${extent}`);
  expect(summaryOf(report)).toContain(reason);
  expect(checkDocument(report)).toMatchObject({ verdict: 'passed', complete: false });
  expect(passedCases(report)).toEqual(['PUT /a']);
  expect(checkResult({ ...report, requiresComplete: true })).toBe('incomplete');
});

it('is incomplete if the copy of a Redis database has started empty', () => {
  expect(summaryOf(reportOf({ 'PUT /a': RAN }, { omissions: [leftOut('keys')] }))).toMatch(/^INCOMPLETE/);
});

it.each([
  ['ignored-error', /^INCOMPLETE[^]*its row in outbox is lost.*under ignore/],
  ['race', /^PASSED/],
])('judges a minor finding of the mechanism %s in a table that nothing reads', (mechanism, expected) => {
  const minor = [
    { ...findingOf('half-done PUT /a', 0), defect: { mechanism, tables: ['outbox'], calls: [] } },
  ];
  expect(summaryOf(reportOf({ 'PUT /a': RAN }, { minor, logTables: ['outbox'] }))).toMatch(expected);
});

it('names what is not compared', () => {
  const report = reportOf(
    { 'PUT /a': RAN },
    { uncompared: ['materialized view totals'], ignored: ['views'] },
  );
  expect(summaryOf(report)).toContain('not compared ignored in check.yaml: views\n materialized view totals');
});

it('makes a finding major once a request turns out to read its log', () => {
  const results = newResults();
  const finding = findingOf('race PUT /a (notes)', 70);
  results.record(plannedFor('PUT /a'), RAN, [
    { ...finding, harm: 0, ifRead: { tables: ['notes'], finding } },
  ]);
  expect(results.major).toEqual([]);
  expect(results.logTables).toEqual(['notes']);
  results.addReads(['notes']);
  expect(results.major).toMatchObject([[{ finding, probe: { read: ['notes'] } }]]);
});

it('annotates a pull request with a warning about the data, even if the check has passed', () => {
  const report = reportOf({ 'PUT /a': RAN }, { warnings: ['the original has changed'] });
  expect(checkAnnotations(report, { environment: { GITHUB_ACTIONS: 'true' }, directory: '/' })).toEqual([
    "::warning title=The tests' data::the original has changed",
  ]);
});

it.each([
  ['accounts', 8084, "accounts: httpService({ host: 'accounts:8084', routes: {"],
  ['api.test', 443, "'api-test': httpService({ host: 'api.test', routes: {"],
  ['mail.test', 587, "'mail-test': smtpService({ host: 'mail.test:587' }),"],
  ['cache', 6379, 'cache: redis(),'],
])('names the missing host %s:%i, and the node to add', (host, port, node) => {
  const report = reportOf({ 'PUT /a': RAN }, { missingHosts: [{ host, port }] });

  expect(summaryOf(report)).toContain(
    `missing host ${host}:${port} is called, but not simulated; add it to the nodes in system.ts:\n ${node}`,
  );
  expect(checkDocument(report)).toMatchObject({ missingHosts: [{ host, port }] });
});

const GAP = { route: 'PUT /a', reason: 'a reason' };

it.each<Partial<CheckReport>>([
  { untestedRoutes: ['PUT /a'] },
  { unchecked: [{ route: 'PUT /a', reason: 'none of its requests succeeded (401)' }] },
  { possibleLimits: [GAP] },
  { uninterruptedRoutes: [GAP] },
  { unracedPairs: [{ routes: ['PUT /a', 'PUT /b'], reason: 'a reason' }] },
])('is incomplete with %j, unless the accept file allows that', (gap) => {
  const isComplete = (...accept: string[]) =>
    checkVerdict(reportOf({ 'PUT /b': RAN }, { ...gap, accept })).isComplete;
  const entries = ['race PUT /a', 'unchecked PUT /c', 'unchecked PUT /a', 'unchecked *'];
  expect(entries.filter((entry) => isComplete(entry))).toEqual(['unchecked PUT /a', 'unchecked *']);
});

it('is incomplete if a request has called a host that the simulation lacks', () => {
  const missingHosts = [{ host: 'api.test', port: 443 }];
  expect(checkVerdict(reportOf({ 'PUT /a': RAN }, { missingHosts })).isComplete).toBe(false);
});

it('prints an entry for each reason of a route, so that an accepted one hides no other', () => {
  const entriesWith = (...accept: string[]) => {
    const results = new Results({ accept, ignore: [], prefix: null, requiresComplete: false }, '.');
    for (const reason of ['it is slow', 'it writes late']) results.skip('PUT /a', reason);
    const { unchecked } = results.report('');
    return summaryOf(reportOf({ 'PUT /b': RAN }, { unchecked, accept })).match(/(?<=failure: ")[^"]*/g);
  };
  const [slow, late] = ['unchecked PUT /a, it is slow', 'unchecked PUT /a, it writes late'];

  expect(entriesWith()).toEqual([slow]);
  expect(entriesWith(slow)).toEqual([late]);
  expect(entriesWith(slow, late)).toBeNull();
});
