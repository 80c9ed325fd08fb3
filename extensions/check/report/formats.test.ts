import { expect, it } from 'vitest';
import { subject } from '../experiments/verdict/testing/outcomes.ts';
import { plainPaint } from '../../../reports/index.ts';
import { OUT_OF_EXPERIMENTS, OUT_OF_TIME } from '../check-report.ts';
import type { CheckReport } from '../check-report.ts';
import { findingOf } from '../search/testing/scripted-search.ts';
import { checkAnnotations } from './check-annotations.ts';
import { checkDocument } from './check-document.ts';
import { checkSuite } from './check-suite.ts';
import { checkSummary, checkVerdictLine } from './check-summary.ts';

const PASSED: CheckReport = {
  system: 'system.ts',
  source: 'flow',
  requests: 2,
  checkedRoutes: ['PUT /a'],
  unchecked: [],
  partlyChecked: [],
  findings: [],
  minor: [],
  accepted: [],
  covered: [],
  unproven: [],
  unprovenRoutes: [],
  acceptFile: 'check.yaml',
  backgroundTables: [],
  uncompared: [],
  ignored: [],
  logTables: [],
  requiresComplete: false,
  notes: [],
  experiments: 9,
  probes: { done: 2, skipped: 0, left: 0 },
  shard: null,
  isInterrupted: false,
  realMs: 5,
};

const call = {
  by: 'A',
  connection: 1,
  transaction: null,
  handler: null,
  isKey: true,
  remark: '',
  event: 1,
} as const;
const RACE = {
  ...findingOf('race PUT /a', 70, {
    alias: 'race PUT /:name',
    cause: 'a lost update',
    expected: [{ label: 'in either order', responses: '200, 409', state: 'stock is 0' }],
    seen: [{ label: 'concurrently', responses: '200, 200', state: '' }],
    calls: [
      { ...call, text: 'select 1', source: 'pool.ts:1', isKey: false, remark: 'waits' },
      { ...call, text: 'begin', source: 'db.ts:2' },
      { ...call, by: 'B', text: 'update items', source: null, remark: 'fails' },
      { ...call, text: 'select stock', source: 'db.ts:3', handler: 'app.ts:41', remark: 'is stale' },
    ],
  }),
  subjects: [subject('PUT /a as secret-token')],
  origin: { name: 'PUT /:name', file: '', location: null },
  causeIds: ['race in PUT /:name'],
  repeat: 'lockstep check --only race',
};

/** A report in which every optional part is present. */
const FULL: CheckReport = {
  ...PASSED,
  source: 'in-place',
  testRun: { exit: null, log: 'tests.log' },
  cutShort: 'the tests hung',
  warnings: ['the original has changed'],
  checkedRoutes: ['PUT /a', 'PUT /b', 'PUT /c', 'PUT /d', 'PUT /e'],
  partlyChecked: [
    { route: 'PUT /b', reason: 'a rate limit' },
    { route: 'PUT /c', reason: OUT_OF_EXPERIMENTS },
  ],
  unchecked: ['PUT /x', 'PUT /y'].map((route) => ({ route, reason: 'it fails' })),
  findings: [RACE],
  minor: [{ ...findingOf('repeat PUT /e', 0), subjects: [] }],
  accepted: ['race old'],
  unproven: ['hang PUT /d'],
  unprovenRoutes: ['PUT /d'],
  backgroundTables: ['jobs'],
  logTables: ['audit'],
  notes: ['a note'],
  probes: { done: 7, skipped: 1, left: 3 },
  shard: { number: 1, of: 2, probesElsewhere: 6 },
};

const summaryOf = (report: CheckReport, isVerbose = false): string =>
  checkSummary(report, plainPaint, isVerbose).join('\n');
const ON_GITHUB = {
  environment: { GITHUB_ACTIONS: 'true', GITHUB_WORKSPACE: '/repo' },
  directory: '/repo/api',
};

it('summarizes only the parts that a report has', () => {
  expect(summaryOf(PASSED)).toMatchInlineSnapshot(`
    "PASSED  no new major finding in 1 route
      tried  9 experiments with the 2 requests of the flow, in 5 ms"
  `);
  expect(summaryOf(FULL)).toMatchInlineSnapshot(`
    "WARNING  the original has changed

    RACE  PUT /a
      in either order  200, 409  stock is 0
      concurrently     200, 200

      A  PUT /a
      B  the same request

      A  conn 1  begin         db.ts:2
      B  conn 1  update items
         ↳ fails
      A  conn 1  select stock  app.ts:41 via db.ts:3
         ↳ is stale
         … 1 other call (--verbose)

      cause   a lost update
      id      race PUT /:name
      repeat  lockstep check --only race

    FAILED  1 finding; checked 5 of 7 routes and 7 of 11 combinations
      cut short     the tests hung
      unproven      hang PUT /d: it did not appear again in a second run
      not checked   PUT /x and 1 more: it fails
                    PUT /b (in part): a rate limit
                    3 combinations, the least promising: raise --experiments
      accept        to accept a case, add its entry with a reason under accept in check.yaml:
                    - { failure: "unproven hang PUT /d", reason: "" }
                    - { failure: "unchecked PUT /x, it fails", reason: "" }
                    - { failure: "unchecked PUT /y, it fails", reason: "" }
                    1 more (--verbose)
      next          fix them, or add their causes to check.yaml with: check --last --accept
      tried         9 experiments with the 2 requests of the tests, in 5 ms
      shard         1/2; the others start with 6 combinations
      minor         1 finding (--verbose)
                    taken for logs, because no request reads them: audit
      accepted      1 finding in check.yaml
      tests         their result is ignored, because experiments can make a correct test fail (ended by Lockstep, see tests.log)
      not compared  tables that change without requests: jobs
      notes         a note"
  `);
  expect(summaryOf({ ...FULL, source: 'flow' })).toContain('did not appear again in a new world');
  expect(summaryOf({ ...FULL, logTables: [] })).not.toContain('taken for logs');
});

it('shows all calls, minor findings, routes and reasons only with --verbose', () => {
  const more = [...'1234567'].map((digit) => ({ route: `PUT /${digit}`, reason: `reason ${digit}` }));
  const report = { ...FULL, unchecked: [...FULL.unchecked, ...more] };
  const details = ['select 1', 'PUT /e', 'PUT /y:', 'a rate limit'];
  const shown = (isVerbose: boolean): string[] =>
    [...details, ' 1 more (--verbose)'].filter((text) => summaryOf(report, isVerbose).includes(text));
  expect({ brief: shown(false), verbose: shown(true) }).toEqual({
    brief: [' 1 more (--verbose)'],
    verbose: details,
  });
});

const NOTHING = { checkedRoutes: [], probes: { done: 0, skipped: 0, left: 0 } };
const { shard } = FULL;
it.each<[string, string, string, Partial<CheckReport>]>([
  ['passed', 'held', 'PASSED', { requiresComplete: true }],
  ['passed', 'held', 'PASSED', { ...NOTHING, shard }],
  ['passed', 'skipped', 'INCOMPLETE', { cutShort: 'they hung' }],
  ['passed', 'skipped', 'INCOMPLETE', { unchecked: FULL.unchecked, partlyChecked: FULL.partlyChecked }],
  ['incomplete', 'error', 'INCOMPLETE', { cutShort: 'they hung', requiresComplete: true }],
  ['violated', 'held', 'FAILED  1 finding in 1 route', { findings: [RACE] }],
  ['violated', 'skipped', 'FAILED', { findings: [RACE], isInterrupted: true }],
  ['interrupted', 'error', 'INTERRUPTED', { isInterrupted: true }],
  ['vacuous', 'error', 'no request changes data', NOTHING],
  ['vacuous', 'error', 'VACUOUS', { ...NOTHING, shard, probes: { done: 0, skipped: 1, left: 1 } }],
  ['vacuous', 'error', 'did not run to their end', { ...NOTHING, cutShort: 'they hung' }],
  ['vacuous', 'error', 'no route that changes data', { ...NOTHING, unchecked: FULL.unchecked }],
  ['vacuous', 'error', 'raise --for', { ...NOTHING, unchecked: [{ route: 'PUT /a', reason: OUT_OF_TIME }] }],
])(
  "agrees on the verdict %s, the JUnit outcome %s and the heading '%s'",
  (verdict, outcome, heading, rest) => {
    const report = { ...PASSED, ...rest };
    expect(checkDocument(report)).toMatchObject({ verdict, complete: outcome === 'held' });
    expect(checkSuite(report).cases[0]?.outcome.kind).toBe(outcome);
    expect(checkVerdictLine(report, plainPaint)).toContain(heading);
    expect(checkAnnotations(report, ON_GITHUB)).toHaveLength(heading === 'PASSED' ? 0 : 1);
  },
);

it('has a JUnit case for each finding, and for each route without one', () => {
  const { cases, output } = checkSuite(FULL);
  expect(cases.map(({ name, outcome }) => `${name}: ${outcome.kind}`)).toEqual([
    'completed: skipped',
    'race PUT /a: failure',
    'race old: skipped',
    'hang PUT /d: skipped',
    'PUT /b: skipped',
    'PUT /c: skipped',
    'PUT /d: skipped',
    'PUT /e: held',
    'PUT /x: skipped',
    'PUT /y: skipped',
  ]);
  expect(output).toBe(summaryOf(FULL));
});

it('has optional fields in its JSON only if they apply, and never credentials', () => {
  const full = checkDocument(FULL) as {
    findings: [{ calls: object[]; requests: object[] }];
    minor: object[];
  };
  const added = (more: object = {}, less: object = {}): string[] =>
    Object.keys(more).filter((key) => !(key in less));
  const [finding] = full.findings;
  expect(added(full, checkDocument(PASSED))).toEqual([
    'shard',
    'testRun',
    'cutShort',
    'warnings',
    'excused',
    'acceptable',
  ]);
  expect(added(finding, full.minor[0])).toEqual(['alias', 'causeIds', 'location', 'repeat']);
  expect(added(finding.calls[3], finding.calls[0])).toEqual(['handler']);
  expect(finding.requests).toEqual([{ route: 'PUT /a', method: 'PUT', path: '/a', body: '' }]);
  expect(JSON.stringify(full)).not.toContain('secret-token');
});

it('shows and annotates the findings that share a cause once, in its function, and keeps the entry of each', () => {
  const origin = { name: 'reserve', file: 'stock.ts', location: 'stock.ts:7' };
  const report = {
    ...PASSED,
    findings: [
      { ...RACE, origin },
      { ...RACE, origin, id: 'race PUT /b', title: 'PUT /b' },
      { ...RACE, origin, id: 'race PUT /b (items)', title: 'PUT /b' },
    ],
  };
  const summary = checkSummary(report, plainPaint, false).join('\n');
  expect(summary.match(/^RACE/gm)).toHaveLength(1);
  expect(summary).toMatch(
    /a lost update, in reserve \(stock.ts:7\)\n +also in +PUT \/b\n[^]*FAILED {2}1 finding/,
  );
  expect(checkAnnotations(report, ON_GITHUB)).toEqual([expect.stringContaining('file=api/stock.ts,line=7,')]);
  expect(checkDocument(report)).toMatchObject({
    findings: [
      { id: 'race PUT /a' },
      { id: 'race PUT /b', causeIds: RACE.causeIds },
      { id: 'race PUT /b (items)' },
    ],
  });
  expect(checkSuite(report).cases.filter(({ outcome }) => outcome.kind === 'failure')).toHaveLength(3);
});

it.each([
  [4, 'file=api/app.ts,line=41,'],
  [3, 'file=api/db.ts,line=2,'],
  [1, ''],
])("annotates a finding with %i calls at '%s', and only on GitHub", (count, location) => {
  const report = { ...PASSED, findings: [{ ...RACE, calls: RACE.calls.slice(0, count) }] };
  expect(checkAnnotations(report, ON_GITHUB).map((line) => line.split('title=')[0])).toEqual([
    `::error ${location}`,
  ]);
  expect(checkAnnotations(report, { ...ON_GITHUB, environment: {} })).toEqual([]);
});

it('fails a check that has changed an original, in the terminal, in JSON and in JUnit', () => {
  const report = { ...PASSED, mayHaveChangedOriginal: true, hasChangedOriginal: true };
  expect(checkVerdictLine(report, plainPaint)).toMatch(
    /^FAILED {2}an original database has changed; 0 findings/,
  );
  expect(checkDocument(report)).toMatchObject({ verdict: 'violated' });
  expect(checkSuite(report).cases).toContainEqual(
    expect.objectContaining({
      name: 'the original databases',
      outcome: expect.objectContaining({ kind: 'failure' }) as unknown,
    }),
  );
});
