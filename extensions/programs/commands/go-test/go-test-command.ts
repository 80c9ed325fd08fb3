import { testEvents } from '../../go/test-reports/test-events.ts';
import { packageLines, verdictLines } from '../../go/test-reports/test-lines.ts';
import { isUnbuilt, testVerdict } from '../../go/test-reports/test-verdict.ts';
import type { PackageResult } from '../../go/test-reports/test-results.ts';
import { packageSuite } from '../../go/test-reports/test-suite.ts';
import { emptySuite, withActualCommand } from '../../../../reports/index.ts';
import { openModule, runGoTests } from './runner/run-go-tests.ts';
import { MAX_SEEDS } from './runner/seed-budget.ts';
import { DEFAULT_PARALLEL } from './runner/test-request.ts';
import { EXIT, exitCodeOfVerdict } from '../../../../cli/exit-code.ts';
import type { Subcommand } from '../../../../cli/subcommand.ts';
import { withGoFlags } from './go-flags.ts';
import { withGoflags } from './goflags-defaults.ts';
import { readGoTest } from './read-go-test.ts';
import type { GoTestCommand } from './read-go-test.ts';
import { CommandError } from '../../../../runner/host/command-error.ts';

/** The subcommand `go test`, which runs the tests of Go packages in the simulation. */
export const GO_TEST: Subcommand<GoTestCommand> = {
  name: 'go',
  term: 'go test',
  about: "run a Go project's own tests with many schedules, and replay flaky ones",
  positionals: [
    ['<test>', 'the word test'],
    ['[packages...]', 'packages as for go test, such as ./... (default: .)'],
  ],
  takes: 'the word test and packages: go test ./...',
  options: [
    ['--run <REGEXP>', 'run only the tests and subtests that match'],
    ['--skip <REGEXP>', 'leave out the tests and subtests that match'],
    ['--with <REGEXP>', 'also run the tests that match in the process of each test'],
    ['--short', 'tell long tests to shorten their run'],
    ['--no-short', 'override -short in GOFLAGS, like -short=false'],
    ['--tags <TAG,TAG>', 'build tags'],
    ['--timeout <TIME>', 'the virtual time that one test may take (default: 10m)'],
    ['--count <N>', 'run each test N times in each process (default: 1)'],
    ['--parallel <N>', `the parallel tests that may run at once (default: ${DEFAULT_PARALLEL})`],
    ['--failfast', 'start no run after the first failure'],
    ['-C <DIR>', 'change to this folder first'],
    ['--failed-with <GO>', 'the Go with which --seed has failed; another tries more seeds'],
    ['--leaks', 'fail a test that leaves a goroutine blocked forever'],
    ['--native', 'run a test that fails with every seed with the real go test too'],
  ],
  repeatable: [
    ['--env <NAME=VALUE>', 'an environment variable of the tests, which get none of yours'],
    ['--arg <WORD>', 'an argument of the test binary, like each word after -args'],
  ],
  accepts: ['seed', 'seeds', 'for', 'jobs', 'junit', 'requireComplete', 'json', 'quiet', 'verbose'],
  describes: {
    seed: 'one run of each test, with this seed',
    seeds: `the seeds of every test (default: up to ${MAX_SEEDS}, by its cost)`,
    for: 'try further seeds until this wall-clock time is over, such as 10m',
    jobs: 'parallel runs (default: number of processors)',
    json: 'print the events of go test -json',
    verbose: 'print the output of one run of each test, like -v',
  },
  help: withActualCommand(`The flags of go test may have one dash, as in -run, -short, -v and -json.

Examples:
  npm run sim -- go test ./...
  npm run sim -- go test ./store -run TestElection --seeds 1..500
  npm run sim -- go test ./... -short --leaks --for 10m --junit go.xml

Exit codes: 0 passed, 1 a test has failed, 2 bad input or a package cannot be built, 4 no test has run,
or one is undecided with --require-complete.
`),
  rewrite: withGoFlags,
  read: readGoTest,
  async execute(given, show, host) {
    const module = openModule(given, host);
    const { request, notes } = withGoflags(given, module.go.testFlags);
    show.notes(notes);
    const results: PackageResult[] = [];
    const { requiresComplete } = show;
    const showVerdict = (): void => {
      if (!show.json) show.lines(verdictLines(results, show.paint).slice(show.quiet ? 1 : 0));
    };
    await runGoTests(request, module, host, (result) => {
      const earlier = results.map((each) => packageSuite(each, requiresComplete));
      results.push(result);
      show.suite(() => packageSuite(result, requiresComplete), earlier);
      if (show.json) for (const event of testEvents(result, requiresComplete)) show.document(event);
      else if (!show.quiet) show.lines(packageLines(result, show.paint, show.verbose));
    }).catch((error: unknown) => {
      if (testVerdict(results).outcome !== 'violated') throw error;
      showVerdict();
      if (!(error instanceof CommandError) || error.kind !== 'interrupted') throw error;
      throw new CommandError('interrupted', 'interrupted: these results cover only the runs before that');
    });
    if (results.length === 0) show.suite(() => emptySuite('go test'));
    showVerdict();
    return isUnbuilt(results) ? EXIT.badInput : exitCodeOfVerdict(testVerdict(results), requiresComplete);
  },
};
