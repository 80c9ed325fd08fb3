import { Option } from 'commander';
import { DEFAULT_OUT, NEARBY_RUNS, STANDARD_SCENARIO } from '../../runner/backend/run-request.ts';
import { DEFAULT_CHANGE_SEEDS } from './change.ts';
import { DEFAULT_SEEDS } from './run-or-campaign.ts';
import { DEFAULT_COMPARED_SEEDS } from './comparison.ts';

/** The heading of the few options that `--help` lists, each in one line. `help run` lists all. */
export const COMMON_OPTIONS = 'Common options:';

/** Returns the options of the top-level command, in the order of the help. Each subcommand accepts some of them. */
export function runOptions(): Option[] {
  return Object.entries(optionsByHeading()).flatMap(([heading, options]) =>
    options.map((option) => option.helpGroup(heading)),
  );
}

/** Returns an option that can be given several times. */
export function repeatableOption(flags: string, description: string): Option {
  return new Option(flags, description).argParser((value, earlier: readonly string[] = []) => [
    ...earlier,
    value,
  ]);
}

function optionsByHeading(): Readonly<Record<string, readonly Option[]>> {
  return {
    [COMMON_OPTIONS]: [
      new Option(
        '--seed [SEED]',
        "one run, from an integer or any string (default: the scenario's, or random)",
      ),
      new Option(
        '--seeds <A..B>',
        'a campaign: one run per seed of the range, inclusive; with --for, B is optional',
      ),
      new Option(
        '--system <FILE>',
        'your own system: a module such as ./lock.ts (see docs/your-code/systems.md)',
      ),
      new Option(
        '--scenario <NAME>',
        `a name from list scenarios, or the path of a YAML file (default: ${STANDARD_SCENARIO})`,
      ),
      new Option('--report', 'write the HTML report, also of a passing run or of a campaign'),
      new Option('--verbose', 'print detailed tables before the summary'),
    ],
    'Options that change a run:': [
      new Option('--nodes <N>', 'cluster size (overrides the scenario)'),
      new Option(
        '--duration <TIME>',
        'virtual time before the recovery phase, such as 5m (overrides the scenario)',
      ),
      repeatableOption(
        '--config <FILE>',
        "the controllers' YAML or an haproxy.cfg; repeat it for both (overrides the scenario)",
      ),
      repeatableOption(
        '--set <KEY=VALUE>',
        'a value for a key of the scenario or the configuration, such as base_timeout=3s',
      ),
      repeatableOption('--objective <NAME=LIMIT>', 'an objective, such as failoverMs.max=10s or outage=5s'),
      new Option(
        '--properties <ID,ID>',
        'check only these ids or tiers, or all; not ID excludes one (see list properties)',
      ),
      new Option(
        '--upgrade-from <REF>',
        "start with the programs or controllers of this git tag or commit, and upgrade them to the working tree's (see docs/your-code/upgrades.md)",
      ),
      new Option('--mutant <ID>', 'put this bug into the code (see list mutants)'),
    ],
    'Options for campaigns:': [
      new Option('--for <TIME>', 'a campaign that ends after this wall-clock time, such as 10m'),
      new Option(
        '--until-failure',
        `a campaign that ends at the first failure (default: --seeds ${DEFAULT_SEEDS})`,
      ),
      new Option(
        '--until-reached',
        `a campaign that ends once every coverage state is seen (default: --seeds ${DEFAULT_SEEDS})`,
      ),
      new Option(
        '--until-sure <K/N>',
        'a campaign that shows with 95 % confidence whether a failure seen in K of N seeds is fixed',
      ),
      repeatableOption(
        '--vary <KEY=VALUES>',
        `compare values of a key, such as fall=1,2,3 or inter=1s..3s:500ms (default: --seeds ${DEFAULT_COMPARED_SEEDS}; see docs/cluster/settings.md)`,
      ),
      new Option(
        '--changed [REF]',
        `test the code that differs from a git commit, with the stored scenarios and seeds that reach it (default: the uncommitted work or the last commit, and --seeds ${DEFAULT_CHANGE_SEEDS}; see docs/guides/coverage.md)`,
      ),
      new Option('--jobs <N>', 'parallel runs, also for shrinking (default: number of processors)'),
      new Option('--resume', 'resume an interrupted campaign with the same options'),
      new Option('--shard <K/N>', 'run only shard K of N of the seeds (see merge)'),
      new Option(
        '--queue <URL>',
        'distribute the runs to workers on other machines (see docs/guides/many-machines.md)',
      ),
    ],
    'Options for failures:': [
      new Option('--no-shrink', 'do not shrink failures to a minimal run'),
      new Option(
        '--shrink-for <TIME>',
        'time limit for shrinking each failure (default: a fixed amount of simulated work; 60s with a database)',
      ),
      new Option('--keep', 'store each shrunk failure as a regression test that your test runner finds'),
      new Option(
        '--nearby <N>',
        `runs with other seeds and timings if a stored failure passes (default: ${NEARBY_RUNS}, fewer if they are long)`,
      ),
    ],
    'Options for output:': [
      new Option('--out <DIR>', `folder for traces and reports (default: ${DEFAULT_OUT})`),
      new Option('--trace', 'write the trace even if the run passes'),
      new Option(
        '--coverage',
        'report the code that no run has reached, and write LCOV (see docs/guides/coverage.md)',
      ),
      new Option('--junit <FILE>', 'write JUnit XML for CI servers'),
      new Option('--require-complete', 'exit with 4 if the verdict is INCOMPLETE'),
      new Option('--json', 'print only one JSON document on stdout (with npm run -s)'),
      new Option('--quiet', 'print only the verdict'),
    ],
  };
}
