import { COMMAND, shellQuote } from '../../../reports/index.ts';
import { CommandError } from '../../../runner/host/command-error.ts';
import type { Host } from '../../../runner/host/host.ts';
import type { Interrupt } from '../../../runner/host/interrupt.ts';
import type { Accepted } from '../accept-file.ts';
import { EMPTY_COPY, LEFT_BY_STALL } from '../check-report.ts';
import type { CheckReport } from '../check-report.ts';
import { withRelativeLines } from '../experiments/verdict/calls/reported-calls.ts';
import { shownId } from '../experiments/verdict/finding.ts';
import { leftOut } from '../experiments/lab/gap.ts';
import { reported } from '../search/results.ts';
import type { CheckShard } from '../shard.ts';
import { Budget } from './budget/budget.ts';
import { changedFiles } from './budget/changed-files.ts';
import { Changes } from './budget/changes.ts';
import { Explorer } from './experiments/explorer.ts';
import { TestPasses } from './test-passes.ts';
import type { PassOptions } from './test-passes.ts';

const STALLS = leftOut(
  'a process has hung after a fault, which may be a bug of the service, of a library or of the tests',
  'stalls',
);

const ONLY_IN_SIMULATION =
  'kills, two instances and exact replay, which only the simulation can try (without --in-place)';
const FURTHER_LEAKS = 'leaks of pooled connections other than the first';
/** The final pass is repeated if a process has stalled in it, up to this number of passes. */
const MAX_FINAL_PASSES = 3;

/** The options that only `check --in-place` has. */
export interface InPlaceOptions extends Omit<PassOptions, 'tests' | 'out'> {
  /** The id of the only finding to look for, or null to look for all findings. */
  readonly only: string | null;
  /** The Git commit or branch since which the changes come first, or null. */
  readonly since: string | null;
  /** Whether the tests run only once, even if that leaves experiments undone. */
  readonly isSinglePass: boolean;
}

/** The test command and all options of one run of `check --in-place`. */
export interface InPlaceRequest extends InPlaceOptions, PassOptions {
  readonly forMs: number;
  readonly maxExperiments: number | null;
  readonly shard: CheckShard | null;
  readonly accepted: Accepted;
  readonly acceptFile: string;
}

/**
 * Runs a test command on copies of its databases, and experiments with its requests inside its own processes.
 *
 * @throws {CommandError} if a database cannot be copied, or the tests send no request
 */
export async function checkInPlace(
  request: InPlaceRequest,
  host: Host,
  interrupt: Interrupt,
): Promise<CheckReport> {
  const passes = new TestPasses(request, host, interrupt);
  const { warnings } = passes;
  try {
    return { ...(await runPasses(request, host, interrupt, passes)), warnings: [...warnings] };
  } catch (error) {
    if (!(error instanceof CommandError)) throw error;
    throw [...warnings].reduce((each, warning) => each.withNote(`WARNING: ${warning}`), error);
  }
}

async function runPasses(
  request: InPlaceRequest,
  host: Host,
  interrupt: Interrupt,
  passes: TestPasses,
): Promise<CheckReport> {
  const { shard, only, since, accepted, acceptFile } = request;
  const { directory } = host;
  const changes = since === null ? null : new Changes(changedFiles(since, directory, request.out), directory);
  const { line, logFile } = passes;
  host.progress.notes([
    `Running ${line} on ${request.isDisposable ? 'its disposable' : 'copies of its'} databases`,
    `Its output goes to ${logFile}`,
  ]);
  const progress = host.progress.work({ total: null, forMs: null, what: 'experiments', atMost: false });
  const budget = new Budget(request, () => host.clock());
  const isStopped = (): boolean =>
    interrupt.pressed() || (only !== null && explorer.confirmations.hasConfirmed);
  const explorer: Explorer = new Explorer({
    accepted,
    budget,
    shard,
    only,
    changes,
    directory,
    isStopped,
    onProgress: () =>
      progress.update({
        done: budget.experiments,
        failures: explorer.results.major.length,
        elapsedMs: budget.elapsedMs,
      }),
  });
  const first = await passes
    .runFirst(explorer, isStopped)
    .then(async (pass) => {
      if (!request.isSinglePass) await runFurtherPasses(explorer, passes, host);
      return pass;
    })
    .finally(() => progress.end());
  explorer.close();
  const isLeftByStall = passes.hasLastStalled && budget.isWorthDividing;
  const results = explorer.results.report(isLeftByStall ? LEFT_BY_STALL : budget.whyLeft);
  const cutShort = isStopped() ? undefined : passes.whyCutShort;
  const routes = [...results.checkedRoutes, ...results.unchecked.map(({ route }) => route)];
  // Tests that fail may have left out any route, and a view cannot name everything that they have lacked.
  const hasFailed = passes.hasAlwaysFailed && cutShort === undefined && !isStopped();
  const lacking = [
    ...(hasFailed ? [`they have failed in every run: see ${logFile}`] : []),
    ...passes.obstacles,
  ].map((text) => `what the tests may have left out, because ${text}`);
  const notes = [...lacking, ...passes.notes];
  const isGap = (note: string): boolean =>
    lacking.includes(note) ? !passes.hasSucceeded : note.endsWith(EMPTY_COPY);
  return {
    system: '',
    source: 'in-place',
    requests: passes.maxRequests,
    acceptFile,
    cutShort,
    ...(cutShort !== undefined && { filesNotRun: passes.filesNotRun }),
    ...(passes.stalls.length > 0 && { stalls: passes.stalls }),
    mayHaveChangedOriginal: passes.mayHaveChangedOriginal,
    ...(passes.hasChangedOriginal && { hasChangedOriginal: true }),
    ...findingsOf(explorer, request),
    ...results,
    ...(changes !== null && { changes: changes.report(routes) }),
    uninterruptedRoutes: explorer.uninterrupted.routes,
    unracedPairs: isStopped() ? [] : explorer.unracedPairs,
    untestedRoutes: isStopped() ? [] : explorer.untested.names,
    backgroundTables: [...explorer.backgroundTables],
    uncompared: [...explorer.uncompared, ...explorer.results.noise],
    omissions: [
      ...(only === null ? explorer.failures.gaps(accepted.accept) : []),
      ...(passes.stalls.length > 0 ? [STALLS] : []),
      ...notes.filter(isGap).map((note) => leftOut(note)),
    ],
    notes: [
      ...notes.filter((note) => !isGap(note)),
      ...explorer.coverage.notes,
      ...(explorer.traits.hasLeaked ? [FURTHER_LEAKS] : []),
      ONLY_IN_SIMULATION,
    ],
    testRun: { exit: first.exit, log: logFile },
    experiments: budget.experiments,
    shard: shard === null ? null : { ...shard, probesElsewhere: explorer.elsewhere.size },
    isInterrupted: interrupt.pressed(),
    realMs: budget.elapsedMs,
  };
}

/**
 * Runs the tests again for what the first pass has left undone. Some tests cannot run twice, so these passes only add to
 * its results.
 */
async function runFurtherPasses(explorer: Explorer, passes: TestPasses, host: Host): Promise<void> {
  const { budget, isStopped } = explorer.options;
  // Experiments can make a test fail, as when it counts calls, and later tests may then miss their routes.
  for (let before = 0; budget.experiments > before && passes.canCatchUp && !isStopped();) {
    before = budget.experiments;
    if (passes.isAtFirstStall) {
      host.progress.notes([
        'Running it again without faults, for the tests that a stalled process has left out',
      ]);
      explorer.beginPassWithoutFaults();
    } else {
      host.progress.notes(['Running it again, in case a failed test has hidden some routes']);
      explorer.beginCatchUpPass();
    }
    await passes.runAgain(explorer, isStopped);
  }
  for (let count = 0; count < MAX_FINAL_PASSES; count += 1) {
    if (!explorer.hasWaitingWork || !budget.isWorthDividing || !passes.isRepeatable || isStopped()) return;
    host.progress.notes(['Running it again, for the combinations that were put off']);
    explorer.beginFinalPass();
    await passes.runAgain(explorer, isStopped);
    // A probe runs only once, so the next pass gets past the fault that has stalled this one.
    if (!passes.hasLastStalled) return;
  }
}

function findingsOf(
  { results, options }: Explorer,
  { tests, allowedHosts, allowed, isDisposable }: InPlaceRequest,
): Pick<CheckReport, 'findings' | 'unproven' | 'unprovenRoutes'> {
  const hosts = allowedHosts.length === 0 ? [] : ['--allow-host', allowedHosts.join()];
  const allows = allowed.length === 0 ? [] : ['--allow', allowed.join()];
  const command = ['check', '--in-place', ...(isDisposable ? ['--disposable'] : []), ...hosts, ...allows];
  return results.conclude(({ finding, probe }) => {
    if (finding.isConfirmed !== true) return undefined;
    const args = [...command, '--only', shownId(finding), '--', ...tests];
    const repeat = `${COMMAND} ${args.map(shellQuote).join(' ')}`;
    return { ...reported({ finding: withRelativeLines(finding, options.directory), probe }), repeat };
  });
}
