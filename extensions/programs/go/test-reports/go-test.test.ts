import { expect, it } from 'vitest';
import { plainPaint } from '../../../../reports/terminal/paint.ts';
import { testEvents } from './test-events.ts';
import { packageLines, verdictLines } from './test-lines.ts';
import { testVerdict } from './test-verdict.ts';
import type { PackageResult, TestResult, TestRun } from './test-results.ts';
import { packageSuite } from './test-suite.ts';

function testResult(
  name: string,
  status: TestResult['status'],
  run: Partial<TestRun> = {},
  more: Partial<TestResult> = {},
): TestResult {
  const schedule = 'random switches, and no stalls';
  const shown = {
    seed: 3,
    outcome: { kind: 'passed' },
    output: [],
    refused: [],
    lacks: [],
    schedule,
    processors: 4,
    companions: 0,
    switches: [],
    stalls: [],
    virtualMicros: 2000,
    realMs: 1,
    hash: 'c0de',
    ...run,
  } as const;
  const replay = `replay ${name}`;
  const failures = more.failedSeeds ? [{ seeds: more.failedSeeds, shown, replay }] : [];
  return { name, status, runs: 10, failedSeeds: [], failures, shown, replay, realMs: 10, ...more };
}

const CHECK = {
  kind: 'failed',
  failure: 'check',
  summary: 'a_test.go:7: wrong',
  details: ['a_test.go:7: wrong'],
} as const;
const SWITCHES = ['goroutine 7 is preempted at app.Pay (app/a.go:3)', 'goroutine 8 of TestOk ends'];
const LEAK = {
  kind: 'failed',
  failure: 'leak',
  summary: 'Leak: 1 goroutine.',
  details: ['  app.work'],
} as const;

const tested = (...tests: readonly TestResult[]): PackageResult => ({
  kind: 'tested',
  importPath: 'app',
  tests,
  realMs: 1500,
});

const [PASSED, NOT_RUN] = [
  testResult('TestOk', 'passed'),
  testResult('TestGit', 'not-run', { outcome: CHECK }, { cause: 'needs git' }),
];
const ALL = tested(
  PASSED,
  testResult(
    'TestFlaky',
    'failed',
    {
      outcome: CHECK,
      companions: 6,
      switches: SWITCHES,
      stalls: ['goroutine 7 for 2 ms at app.Pay (app/a.go:2)'],
    },
    { failedSeeds: [3, 8] },
  ),
  testResult('TestLeak', 'failed', { outcome: LEAK }, { failedSeeds: [1, 2, 3, 4, 5, 6], runs: 6 }),
  testResult('TestWatch', 'passed', { refused: ['the system call inotify_init1'] }),
  testResult('TestQuery', 'passed', {}, { after: ['TestOk'] }),
  testResult('TestLong', 'skipped'),
  NOT_RUN,
);
const TWO_FAILURES = testResult(
  'TestTwo',
  'failed',
  { outcome: CHECK },
  {
    runs: 4,
    isExpensive: true,
    failedSeeds: [1, 2, 4],
    failures: [
      {
        seeds: [1, 4],
        shown: { ...PASSED.shown, seed: 1, outcome: { ...CHECK, line: 'a_test.go:7' } },
        replay: 'replay 1',
      },
      { seeds: [2], shown: { ...PASSED.shown, seed: 2, outcome: LEAK }, replay: 'replay 2' },
    ],
  },
);
const UNBUILT: PackageResult = {
  kind: 'not-built',
  importPath: 'app/b',
  errors: 'b.go:1: undefined: x',
  realMs: 1,
};

it('prints the failures and a line for each package, and then the verdict', async () => {
  const packages = [
    ALL,
    tested(TWO_FAILURES),
    UNBUILT,
    { kind: 'no-test-files', importPath: 'app/c', realMs: 0 } as const,
  ];
  const lines = [
    ...packages.flatMap((each) => packageLines(each, plainPaint)),
    ...verdictLines(packages, plainPaint),
  ];

  await expect(`${lines.join('\n')}\n`).toMatchFileSnapshot('../../../../reports/golden/go-test.txt');
});

it.each([
  ['PASSED', true, [tested(PASSED, testResult('TestLong', 'skipped'))]],
  ['INCOMPLETE', false, [tested(PASSED, NOT_RUN)]],
  ['INCOMPLETE', false, [tested(PASSED, { ...NOT_RUN, native: 'passed' })]],
  ['VACUOUS', false, [tested(NOT_RUN, testResult('TestLong', 'skipped'))]],
  ['INCOMPLETE', false, [tested(PASSED, { ...NOT_RUN, runs: 0 })]],
  ['VACUOUS', false, []],
  ['FAILED', false, [tested(PASSED), UNBUILT]],
  ['FAILED', false, [ALL, UNBUILT]],
])('has the verdict %s (complete: %s)', (label, isComplete, packages) => {
  expect(verdictLines(packages, plainPaint)[1]?.split('  ')[0]).toBe(label);
  expect(testVerdict(packages).isComplete).toBe(isComplete);
});

it('marks the lines that frame a test', () => {
  const output = ['=== RUN   TestOk', 'a log line', '--- PASS: TestOk (0.00s)'];
  const events = testEvents(tested({ ...PASSED, shown: { ...PASSED.shown, output } }));
  const lines = events.filter(({ Action, Test }) => Action === 'output' && Test !== undefined);
  expect(lines.map((line) => 'OutputType' in line && line.OutputType)).toEqual(['frame', false, 'frame']);
});

it("gives Go's tools a test that is not run as a skipped one", () => {
  const actions = testEvents(tested(PASSED, NOT_RUN)).flatMap(({ Action, Test = 'app' }) =>
    Action === 'output' ? [] : `${Action} ${Test}`,
  );

  expect(actions).toEqual([
    'start app',
    'run TestOk',
    'pass TestOk',
    'run TestGit',
    'skip TestGit',
    'pass app',
  ]);
});

it('has a JUnit case for each test, with the command that replays a failure', () => {
  const { cases } = packageSuite(ALL);

  expect(cases.map(({ outcome }) => outcome.kind)).toEqual([
    'held',
    'failure',
    'failure',
    'held',
    'held',
    'skipped',
    'skipped',
    'skipped',
  ]);
  expect(cases[1].outcome).toMatchObject({
    type: 'check',
    text: expect.stringContaining('replay TestFlaky') as unknown,
  });
});
