import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { beforeAll, describe, expect, it } from 'vitest';
import { temporaryProject } from '../../../../platform/testing/temporary-project.ts';
import type { TestEvent } from '../../go/test-reports/test-events.ts';

const LAUNCH = `"${process.execPath}" "${resolve('cli/launch.mjs')}" sim`;

/** Runs a command line in the folder of the suite, in the form in which Lockstep prints its commands. */
function shell(command: string, variables = {}) {
  return spawnSync(command.replace('npm run sim --', LAUNCH), {
    cwd: resolve('extensions/programs/go/testing/suite'),
    env: { ...process.env, ...variables },
    shell: true,
    encoding: 'utf8',
  });
}

const goTest = (args: string, variables = {}) => shell(`npm run sim -- go test ${args}`, variables);

/** The result and the output of each test, by name. */
function testsIn(stdout: string) {
  const events = stdout
    .trimEnd()
    .split('\n')
    .map((line) => JSON.parse(line) as TestEvent);
  const outputOf = (name: string): string =>
    events.flatMap(({ Test, Output = '' }) => (Test === name ? Output : [])).join('');
  return Object.fromEntries(
    events.flatMap(({ Test, Lockstep }) =>
      Lockstep ? [[Test, { ...Lockstep, output: outputOf(Test) }]] : [],
    ),
  ) as Record<string, NonNullable<TestEvent['Lockstep']> & { output: string }>;
}

/** The status of each test that has a result in the events of `go test -json`, without subtests. */
function statusesIn(stdout: string) {
  const events = stdout.split('\n').flatMap((line) => (line === '' ? [] : (JSON.parse(line) as TestEvent)));
  const ends = events.filter(
    ({ Action, Test = '/' }) => /^(?:pass|fail|skip)$/.test(Action) && !Test.includes('/'),
  );
  return Object.fromEntries(ends.map(({ Test, Action }) => [String(Test), Action] as const));
}

describe('go test', { timeout: 600_000 }, () => {
  let tests: ReturnType<typeof testsIn>;
  beforeAll(() => {
    tests = testsIn(goTest('-short -json --leaks --jobs 2 --seeds 1..20').stdout);
  }, 600_000);

  it('gives each test its status', () => {
    expect(Object.fromEntries(Object.entries(tests).map(([name, { status }]) => [name, status]))).toEqual({
      TestFlaky: 'failed',
      TestDeadlock: 'failed',
      TestTimeout: 'failed',
      TestPanic: 'failed',
      TestExit: 'failed',
      TestLeak: 'failed',
      TestFiles: 'passed',
      TestCommand: 'not-run',
      TestLong: 'skipped',
      TestArchitecture: 'failed',
      TestCases: 'failed',
      TestUnreachable: 'failed',
      TestFlakyWithLookup: 'failed',
      TestOpen: 'passed',
      TestAfterOpen: 'passed',
      TestGosched: 'failed',
      ExampleAccount_Balance: 'passed',
    });
  });

  it.each([
    [
      'TestDeadlock',
      /Deadlock: .*\n +suite\.\(\*Account\)\.Balance \(suite\/account\.go:12\) in sync\.Mutex\.Lock.*, called from suite\/account_test\.go:29\n +it holds that lock itself, since suite\.\(\*Account\)\.Close \(suite\/account\.go:27\)/,
    ],
    [
      'TestTimeout',
      /not ended within 10 min.*\n +suite\.TestTimeout \(suite\/account_test\.go:\d+\) in sleep/,
    ],
    [
      'TestPanic',
      /panic: runtime error: .*nil pointer.*\n(?:.*signal.*\n)? +example\.com\/suite\.\(\*Account\)\.Balance/,
    ],
    ['TestExit', /exited with code 0 during the test/],
    [
      'TestLeak',
      /Leak: 1 goroutine .*\n +suite\.TestLeak\.func1 \(suite\/account_test\.go:\d+\) in chan send/,
    ],
    ['TestCommand', /NOT RUN \(needs the command sh\)/],
  ])('explains %s', (name, explanation) => {
    expect(tests[name].output).toMatch(explanation);
  });

  it('finds a race in some seeds, and prints a command that replays it in one thread', () => {
    const { failedSeeds, replay, hash } = tests['TestFlaky'];
    const { status, stdout } = shell(`${replay} --jobs 1`);

    expect(failedSeeds).not.toHaveLength(20);
    expect(status).toBe(1);
    expect(stdout).toMatch(/--- FAIL: TestFlaky \(seed \d+\)\n +account_test\.go:\d+: the balance is 1\n/);
    expect(stdout).toContain(`hash ${hash}`);
  });

  it('shows the switches that have led to a race, with the lines of the code and of the test', () => {
    const switches = /last switches:\n((?: +goroutine .*\n)+)/.exec(tests['TestFlaky'].output)?.[1] ?? '';
    const inAccount = switches.matchAll(
      /goroutine (\d+) .*account\.go:\d+\), called from suite\/account_test\.go:20/g,
    );

    expect([...inAccount].length).toBeGreaterThan(0);
    expect(new Set(switches.match(/goroutine \d+/g)).size).toBeGreaterThan(1);
  });

  it('searches other seeds for a failure that another version of Go has found', () => {
    const { failedSeeds, replay } = tests['TestFlaky'];
    const passing = Array.from({ length: 20 }, (_, at) => at + 1).find(
      (seed) => seed % 2 === 1 && !(failedSeeds as number[]).includes(seed),
    );
    const command = String(replay)
      .replace(/--seed \d+/, `--seed ${passing} --jobs 1`)
      .replace(/ --with \S+/, '');
    const withOther = shell(command.replace(/--failed-with \S+/, '--failed-with go1.25.0'));

    expect(shell(command).status).toBe(0);
    expect(withOther.stdout).toContain('found with go1.25.0');
    expect(withOther.status).toBe(1);
  });

  it('replays a flaky failure as one, although the test has looked for something that is not simulated', () => {
    expect(shell(tests['TestFlakyWithLookup'].replay).status).toBe(1);
  });

  it('runs a test among the others if it fails alone, and prints a command that replays both', () => {
    const { replay, hash } = tests['TestAfterOpen'];

    expect(tests['TestAfterOpen']).toMatchObject({
      after: expect.arrayContaining(['TestOpen']) as unknown,
      runs: 20,
    });
    expect(shell(`${replay} --jobs 1`).stdout).toMatch(new RegExp(`PASS: TestOpen [^]*hash ${hash}`));
  });

  it('lists as earlier tests only those that have run in the same process', () => {
    const { after } = tests['TestAfterOpen'];

    expect(after).toContain('TestFiles');
    expect(after).not.toContain('TestTimeout');
    expect(after).not.toContain('TestPanic');
  });

  it('runs a test after those of --with', () => {
    expect(goTest('-run AfterOpen --seed 1').status).toBe(1);
    expect(goTest("-run AfterOpen --with '^TestOpen$' --seed 1").status).toBe(0);
  });

  it('continues with -failfast after a test that has only lacked an earlier one', () => {
    const { stdout } = goTest("-run 'Open|Example' -failfast --seeds 1..3 --jobs 1");

    expect(stdout).toContain('PASSED  3 passed, in 9 runs');
  });

  it('shows a TestMain only the goroutines that a test has really left behind', () => {
    expect(testsIn(goTest('./counted -json --jobs 1').stdout)).toMatchObject({
      TestJoined: { status: 'passed' },
      TestAbandoned: { status: 'failed' },
    });
  });

  it('finds a blocked goroutine beside an unrelated timer, and waits for one that a timer wakes', () => {
    expect(statusesIn(goTest('./leaks --leaks --seeds 1..2 -json --jobs 1').stdout)).toEqual({
      TestBlocked: 'fail',
      TestBlockedLater: 'fail',
      TestWokenByTimer: 'pass',
      TestHourly: 'pass',
    });
  });

  it('has the same tests and results as the real go test, and replays a failure among other tests', () => {
    const native = statusesIn(shell('go test ./together -json', { GOMAXPROCS: '4' }).stdout);
    const { stdout } = goTest('./together -json --seeds 1..2 --jobs 1');
    const { replay, hash, failedSeeds } = testsIn(stdout)['TestExclusiveUser'];

    expect(Object.keys(native)).toHaveLength(9);
    expect(statusesIn(stdout)).toEqual(native);
    expect(failedSeeds).toEqual([2]);
    expect(shell(String(replay)).stdout).toMatch(
      new RegExp(`FAIL: TestExclusiveUser[^]*of TestTolerantUser[^]*hash ${hash}`),
    );
  });

  it('gives a test the processors of GOMAXPROCS', () => {
    const { stdout } = goTest('./together -run Workers --seed 1 --env GOMAXPROCS=6');

    expect(stdout).toMatch(/6 workers have met[^]*seed 1: 6 processors/);
  });

  it('knows the tests whatever TestMain prints, gives each the whole timeout, and reports a failure after all', () => {
    const listed = testsIn(goTest('./listed -json --seeds 1..2 --jobs 1 --env SLOW=yes').stdout);

    expect(Object.entries(listed).map(([name, { failedSeeds }]) => [name, failedSeeds])).toEqual([
      ['TestFirst', []],
      ['TestSecond', []],
      ['TestMain', [2]],
    ]);
    expect(shell(listed['TestMain'].replay).stdout).toContain(`hash ${listed['TestMain'].hash}`);
  });

  it('applies a test flag of GOFLAGS, and names those that it cannot apply', () => {
    const { stdout } = goTest('./listed --seed 1', { GOFLAGS: '-short -race -json' });

    expect(stdout).toMatch(/^Using -short from GOFLAGS\.\nIgnoring -race -json in GOFLAGS\.\n[^]* 2 skipped/);
  });

  it.skipIf(process.platform === 'linux' && process.arch === 'arm64')(
    'names a test that only the real machine compiles, and runs it with --native',
    () => {
      expect(goTest('./native').stdout).toMatch(/NOT RUN .*: TestOnThisProcessor/);
      expect(goTest('./native --native').stdout).toMatch(
        /FAIL: TestOnThisProcessor \(with go test\)[^]*fails natively/,
      );
    },
  );

  it('passes a leak unless asked, and selects by subtest, -skip and a build tag', () => {
    const { status, stdout } = goTest(
      "-run 'Leak|Tagged|Panic|Cases/good' -skip Panic -tags slow -json --seed 1",
    );

    expect(Object.keys(testsIn(stdout))).toEqual(['TestLeak', 'TestTagged', 'TestCases']);
    expect(status).toBe(0);
  });

  it('exits with 4 if no test has run', () => {
    const { status, stdout } = goTest("-run 'Command|Long|Cases/none' -short --seed 1");

    expect(stdout).toContain('VACUOUS  1 skipped, 1 not run');
    expect(status).toBe(4);
  });

  it('is incomplete if a test is not run, and exits with 4 for that only with --require-complete', () => {
    const { status, stdout } = goTest("-run 'Command|Files' --seed 1");

    expect(stdout).toMatch(/^INCOMPLETE {2}1 passed, 1 not run/m);
    expect(status).toBe(0);
    expect(goTest("-run 'Command|Files' --seed 1 --require-complete").status).toBe(4);
  });

  it('prints the failures so far after Ctrl-C', async () => {
    const command = [
      resolve('cli/launch.mjs'),
      'sim',
      'go',
      'test',
      '-run',
      'Flaky',
      '--jobs',
      '1',
      '--for',
      '10m',
    ];
    const child = spawn(process.execPath, command, { cwd: resolve('extensions/programs/go/testing/suite') });
    let stdout = '';
    child.stdout.on('data', (piece) => (stdout += String(piece)));
    child.stderr.on(
      'data',
      (piece) => child.killed || !/\d failure/.test(String(piece)) || child.kill('SIGINT'),
    );
    const [status] = (await once(child, 'close')) as [number];

    expect(stdout).toMatch(/--- FAIL: TestFlaky[^]*replay .* --seed \d/);
    expect(status).toBe(130);
  });

  it('does not take a native build that fails for a test that fails', () => {
    const { stdout } = goTest('-run Arch --seed 1 --native --env GOFLAGS=-unknown');

    expect(stdout).toMatch(/native +go test could not run it\n.*unknown/);
  });

  it('has a line and a JUnit suite for each package, and says what fails natively', () => {
    const junit = join(temporaryProject({}), 'go.xml');
    const { status, stdout } = goTest(
      `. ./broken ./counted ./empty ./unused -run 'Arch|Cases' --seeds 1..2 --native --env REASON=why --junit ${junit}`,
    );

    expect(status).toBe(1);
    expect(stdout).toMatch(
      /WebAssembly\n\n +native +it passes with go test\n[^]*: why\n[^]*native +it also fails with go test\n +--- FAIL: TestCases/,
    );
    expect(stdout.match(/^(?:ok|FAIL|\?) +\S+ +\S+ \S+/gm)).toEqual([
      'FAIL  example.com/suite  2 failed,',
      'FAIL  example.com/suite/broken  cannot be',
      '?     example.com/suite/counted  no tests',
      '?     example.com/suite/empty  no test',
      'FAIL  example.com/suite/unused  cannot be',
    ]);
    expect(readFileSync(junit, 'utf8').match(/<testsuite |<failure|<error/g)).toHaveLength(9);
  });
});

describe('the report of go test', { timeout: 600_000 }, () => {
  let tests: ReturnType<typeof testsIn>;
  beforeAll(() => {
    tests = testsIn(goTest('./reported -json --jobs 1 --seeds 1..20').stdout);
  }, 600_000);

  it('groups the failures of a test by line, and replays each', () => {
    const failures = tests['TestTwoReasons'].failures as {
      line: string;
      seeds: number[];
      replay: string;
      hash: string;
    }[];

    expect(failures.map(({ line }) => line).sort()).toEqual(['reported_test.go:16', 'reported_test.go:18']);
    expect(failures.flatMap(({ seeds }) => seeds)).toHaveLength(20);
    for (const { replay, hash } of failures)
      expect(shell(`${replay} --jobs 1`).stdout).toContain(`hash ${hash}`);
  });

  it.each(['TestAllocationsBesideAnotherGoroutine', 'TestAllocationsOfStalls'])(
    'counts nothing of the scheduler in %s',
    (name) => {
      expect(tests[name].failedSeeds).toEqual([]);
    },
  );

  it('names the goroutine whose stall has failed a test', () => {
    expect(tests['TestStalledWorker'].output).toMatch(
      /TestStalledWorker\.func1 .*still stalled at the failure/,
    );
  });

  it('shows the switches before a hang, and not those of a ticker since', () => {
    expect(tests['TestLostSignal'].output).toMatch(
      /sleeps at reported\.signal[^]*waits in sync\.Cond\.Wait.*\n\n/,
    );
  });

  it('has the events of the real go test for a package that cannot be built', () => {
    const shapesIn = ({ stdout }: { stdout: string }) => {
      const fields = ['Action', 'ImportPath', 'Package', 'FailedBuild'];
      return [
        ...new Set(
          stdout
            .trimEnd()
            .split('\n')
            .map((line) => JSON.stringify(JSON.parse(line), fields)),
        ),
      ];
    };

    expect(shapesIn(goTest('./broken -json'))).toEqual(shapesIn(shell('go test ./broken -json')));
  });
});

describe('what earlier tests leave behind', { timeout: 600_000 }, () => {
  it('leaves out a failure that only follows from another, and lists one that does not', () => {
    const tests = testsIn(goTest('./leftovers -run Leak -json --seeds 1..2 --jobs 1').stdout);
    const { replay, hash } = tests['TestLeakOwnFailure'];

    expect(Object.entries(tests).map(([name, { failedSeeds }]) => [name, failedSeeds])).toEqual([
      ['TestLeakCulprit', [1, 2]],
      ['TestLeakVictim', []],
      ['TestLeakSetter', []],
      ['TestLeakOwnFailure', [2]],
    ]);
    expect(shell(`${replay} --jobs 1`).stdout).toContain(`hash ${hash}`);
  });

  it('makes timers late for a hang beside a ticker, and replays it', () => {
    const tests = testsIn(
      goTest("./leftovers -run 'Ticker(Starts|Sleeper|Hangs)' -json --seed 2 --jobs 1").stdout,
    );
    const { replay, hash, output } = tests['TestTickerHangs'];

    expect(tests['TestTickerSleeper'].status).toBe('passed');
    expect(output).toMatch(/not ended within 10 min[^]*1 other goroutine,[^]*timers were made late/);
    expect(output).not.toMatch(/leftovers\.idle \(.*\) in /);
    expect(shell(`${replay} --jobs 1`).stdout).toContain(`hash ${hash}`);
  });

  it('passes a test that needs every tick of a ticker which an earlier test has started', () => {
    expect(goTest("./leftovers -run 'Ticker(Starts|Counted)' --seed 2 --jobs 1").stdout).toContain(
      'PASSED  2 passed',
    );
  });

  it('leaves out of a hang the goroutines that a passing run of the test also leaves', () => {
    const { stdout } = goTest('./leftovers -run SometimesHangs --seeds 1..10 --jobs 1');

    expect(stdout).toMatch(/Deadlock: .*\n +leftovers\.TestSometimesHangs .*\n +… 1 other goroutine,/);
  });

  it.each([
    ['TestLoopWithCalls', /leftovers_test\.go:9[4-6]$/],
    ['TestLoopWithoutCalls', /leftovers_test\.go:10[34]$/],
    ['TestLoopThatAllocates', /leftovers_test\.go:11[0-2]$/],
  ])("gives the endless loop of %s the project's line", (name, line) => {
    const { stdout } = goTest(`./leftovers -run ${name} -json --seed 1 --jobs 1`, {
      LOCKSTEP_STEP_LIMIT: '2',
    });

    expect(testsIn(stdout)[name].failures).toMatchObject([
      { failure: 'runaway', line: expect.stringMatching(line) as unknown },
    ]);
  });
});
