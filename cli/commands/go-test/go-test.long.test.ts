import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { beforeAll, describe, expect, it } from 'vitest';
import { temporaryProject } from '../../../programs/testing/temporary-project.ts';
import type { TestEvent } from '../../../reports/go-test/test-events.ts';

const LAUNCH = `"${process.execPath}" "${resolve('cli/launch.mjs')}" sim`;

/** Runs a command line in the folder of the suite, in the form in which Lockstep prints its commands. */
function shell(command: string) {
  return spawnSync(command.replace('npm run sim --', LAUNCH), {
    cwd: resolve('programs/go/testing/suite'),
    shell: true,
    encoding: 'utf8',
  });
}

const goTest = (args: string) => shell(`npm run sim -- go test ${args}`);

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
      /Deadlock: .*\n +suite\.\(\*Account\)\.Balance \(suite\/account\.go:12\) in sync\.Mutex\.Lock.*\n +it holds that lock itself, since suite\.\(\*Account\)\.Close \(suite\/account\.go:27\)/,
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
    expect(stdout).toMatch(/--- FAIL: TestFlaky \(seed \d+\)\n +account_test\.go:\d+: the balance is 1\n\n/);
    expect(stdout).toContain(`hash ${hash}`);
  });

  it('searches other seeds for a failure that another version of Go has found', () => {
    const { failedSeeds, replay } = tests['TestFlaky'];
    const passing = Array.from({ length: 20 }, (_, at) => at + 1).find(
      (seed) => !(failedSeeds as number[]).includes(seed),
    );
    const command = String(replay).replace(/--seed \d+/, `--seed ${passing} --jobs 1`);
    const withOther = shell(command.replace(/--failed-with \S+/, '--failed-with go1.25.0'));

    expect(shell(command).status).toBe(0);
    expect(withOther.stdout).toContain('found with go1.25.0');
    expect(withOther.status).toBe(1);
  });

  it('replays a flaky failure as one, although the test has looked for something that is not simulated', () => {
    expect(shell(tests['TestFlakyWithLookup'].replay).status).toBe(1);
  });

  it('runs a test after the earlier one that it needs, and prints a command that replays both', () => {
    const { replay, hash } = tests['TestAfterOpen'];

    expect(tests['TestAfterOpen']).toMatchObject({ after: ['TestOpen'], runs: 20 });
    expect(shell(`${replay} --jobs 1`).stdout).toMatch(new RegExp(`PASS: TestOpen [^]*hash ${hash}`));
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

  it('passes a leak unless asked, and selects by subtest, -skip and a build tag', () => {
    const { status, stdout } = goTest(
      "-run 'Leak|Tagged|Panic|Cases/good' -skip Panic -tags slow -json --seed 1",
    );

    expect(Object.keys(testsIn(stdout))).toEqual(['TestLeak', 'TestTagged', 'TestCases']);
    expect(status).toBe(0);
  });

  it('exits with 4 if no test has run', () => {
    const { status, stdout } = goTest("-run 'Command|Long|Cases/none' -short --seed 1");

    expect(stdout).toContain('NOTHING TESTED  1 skipped, 1 not run');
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
    const child = spawn(process.execPath, command, { cwd: resolve('programs/go/testing/suite') });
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
      `./... -run 'Arch|Cases' --seeds 1..2 --native --env REASON=why --junit ${junit}`,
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
    ]);
    expect(readFileSync(junit, 'utf8').match(/<testsuite |<failure|<error/g)).toHaveLength(7);
  });
});
