import { join, resolve } from 'node:path';
import { stripVTControlCharacters } from 'node:util';
import { COMMAND, duration, formatCount, shellQuote } from '../../reports/index.ts';
import { writeFileWhole } from '../../runner/files/output-file.ts';
import { CommandError } from '../../runner/host/command-error.ts';
import type { Host } from '../../runner/host/host.ts';
import type { Interrupt } from '../../runner/host/interrupt.ts';
import type { Accepted } from '../accept-file.ts';
import type { CheckReport, ConfirmedFinding } from '../check-report.ts';
import { shownId } from '../experiment/verdict/finding.ts';
import { routesOf } from '../shard.ts';
import type { CheckShard } from '../shard.ts';
import { Budget } from './budget/budget.ts';
import { RouteCensus } from './budget/route-census.ts';
import { Refusal } from './databases/database-server.ts';
import type { DatabaseOptions } from './databases/database-servers.ts';
import { Explorer } from './experiments/explorer.ts';
import type { RequestListener } from './experiments/observation.ts';
import { InPlaceRun } from './in-place-run.ts';
import type { RunEnd } from './in-place-run.ts';

const ONLY_IN_SIMULATION =
  'kills, two instances and exact replay, which only the simulation can try (without --in-place)';
const FURTHER_LEAKS = 'leaks of pooled connections other than the first';
const NOT_REACHED = 'it changed data only in the pass without experiments';
/** Matches an exit by a signal. A shell reports SIGABRT, SIGKILL, SIGSEGV and SIGTERM with these codes. */
const KILLED = /^signal |^exit code (?:134|137|139|143)$/;
const SHOWN_LINES = 25;

/** The options that only `check --in-place` has. */
export interface InPlaceOptions extends DatabaseOptions {
  /** The id of the only finding to look for, or null to look for all findings. */
  readonly only: string | null;
  /** Whether the pass that learns the routes is left out. */
  readonly isSinglePass: boolean;
  /** How long working tests may go without a request or output. */
  readonly maxSilenceMs: number;
}

/** The test command and all options of one run of `check --in-place`. */
export interface InPlaceRequest extends InPlaceOptions {
  readonly tests: readonly string[];
  readonly forMs: number;
  readonly maxExperiments: number | null;
  readonly shard: CheckShard | null;
  readonly out: string;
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
  const warnings = new Set<string>();
  try {
    return { ...(await runPasses(request, host, interrupt, warnings)), warnings: [...warnings] };
  } catch (error) {
    if (!(error instanceof CommandError)) throw error;
    throw [...warnings].reduce((each, warning) => each.withNote(`WARNING: ${warning}`), error);
  }
}

async function runPasses(
  request: InPlaceRequest,
  host: Host,
  interrupt: Interrupt,
  warnings: Set<string>,
): Promise<CheckReport> {
  const { tests, shard, only, accepted, acceptFile } = request;
  // One word is a line for the shell.
  const line = tests.length === 1 ? tests.join('') : tests.map(shellQuote).join(' ');
  const logFile = join(request.out, 'check', 'tests.log');
  const runPass = async (listener: RequestListener, isStopped: () => boolean): Promise<Pass> => {
    const run = new InPlaceRun(listener, request, host);
    const end = await run.run(line, request.maxSilenceMs, isStopped);
    for (const warning of run.warnings) warnings.add(warning);
    const output = stripVTControlCharacters(end.output);
    writeFileWhole(resolve(host.directory, logFile), output);
    if (!interrupt.pressed()) expectNoFailure(end);
    return { ...end, output, requests: listener.requests };
  };
  host.progress.notes([
    `Running ${line} on ${request.isDisposable ? 'its disposable' : 'copies of its'} databases`,
  ]);
  const census = new RouteCensus(accepted.ignore);
  const first =
    request.isSinglePass || only !== null ? null : await runPass(census, () => interrupt.pressed());
  if (first !== null && !interrupt.pressed()) {
    expectRequests(first, line, logFile);
    host.progress.notes([
      `Running it again, with experiments on ${formatCount(census.routes.length, 'route')}`,
    ]);
  }

  const progress = host.progress.work({ total: null, forMs: null, what: 'experiments', atMost: false });
  const budget = new Budget(request, census.routes, () => host.clock());
  const isStopped = (): boolean =>
    interrupt.pressed() || (only !== null && explorer.confirmations.confirmed.size > 0);
  const explorer: Explorer = new Explorer({
    accepted,
    budget,
    shard,
    only,
    directory: host.directory,
    isStopped,
    onProgress: () =>
      progress.update({
        done: budget.experiments,
        failures: explorer.results.major.length,
        elapsedMs: budget.elapsedMs,
      }),
  });
  const last = first !== null && interrupt.pressed() ? Promise.resolve(first) : runPass(explorer, isStopped);
  const end = await last.finally(() => progress.end());
  if (first === null && !interrupt.pressed()) expectRequests(end, line, logFile);

  const cutShort = isStopped() ? undefined : whyCutShort(end, first, request);
  explorer.close();
  // A guessed name may hold a random value, and then differs between two passes that have done the same.
  for (const { name, isDeclared } of census.routes)
    if (
      !explorer.coverage.hasChanged(name) &&
      (isDeclared || end.exit !== first?.exit || end.requests < first.requests)
    )
      explorer.results.skip(name, NOT_REACHED);
  return {
    system: '',
    source: 'in-place',
    requests: explorer.requests,
    acceptFile,
    cutShort,
    ...findingsOf(explorer, request),
    ...explorer.results.report(budget.whyLeft),
    backgroundTables: [...explorer.backgroundTables],
    uncompared: [...explorer.uncompared],
    notes: [...end.notes, ...(explorer.traits.hasLeaked ? [FURTHER_LEAKS] : []), ONLY_IN_SIMULATION],
    testRun: { exit: end.exit, log: logFile },
    experiments: budget.experiments,
    shard: shard === null ? null : { ...shard, probesElsewhere: explorer.elsewhere.size },
    isInterrupted: interrupt.pressed(),
    realMs: budget.elapsedMs,
  };
}

/** One run of the test command. */
interface Pass extends RunEnd {
  readonly requests: number;
}

/** Says why the pass with experiments has not reached the end of the tests, if it has not. */
function whyCutShort(end: Pass, first: Pass | null, { maxSilenceMs }: InPlaceOptions): string | undefined {
  if (end.hasTimedOut)
    return `the tests had not finished, but were ended after ${duration(maxSilenceMs)} without a request or output: raise --max-silence`;
  if (end.exit !== null && KILLED.test(end.exit)) return `the tests were killed (${end.exit})`;
  if (first === null || end.requests >= first.requests || (end.exit === 'exit code 0' && end.requests > 0))
    return undefined;
  return `the tests sent ${formatCount(first.requests, 'request')} without experiments, and only ${end.requests} with them: let them continue after a failure, or use --single-pass if they cannot run twice`;
}

function expectNoFailure({ failure }: RunEnd): void {
  if (failure?.error instanceof Refusal)
    throw new CommandError('usage', `check --in-place has stopped the tests: ${failure.error.message}`, {
      notes: failure.error.notes,
    });
  if (failure !== null) throw failure.error;
}

function expectRequests(
  { exit, output, requests, hasSeenDatabase, connectionErrors }: Pass,
  line: string,
  logFile: string,
): void {
  if (requests > 0 && hasSeenDatabase) return;
  const lastLines = (output.match(/.*\S.*/g) ?? [])
    .filter((each) => !/^\s+at /.test(each))
    .slice(-SHOWN_LINES);
  const missing =
    requests === 0
      ? 'sent no HTTP request to a Node server'
      : 'used no PostgreSQL, MySQL, MariaDB, MongoDB or Redis server';
  throw new CommandError('usage', `'${line}' has ${missing} (${exit ?? 'it was ended'})`, {
    notes: [
      ...lastLines.map((each) => `  ${each}`),
      ...connectionErrors,
      `The whole output is in ${logFile}.`,
    ],
  });
}

function findingsOf(
  { results, confirmations }: Explorer,
  { tests, allowedHosts, isDisposable }: InPlaceRequest,
): Pick<CheckReport, 'findings' | 'unproven' | 'unprovenRoutes'> {
  const worst = results.major.flatMap((examples) => examples.slice(0, 1));
  const unconfirmed = worst.filter(({ finding }) => !confirmations.confirmed.has(shownId(finding)));
  const hosts = allowedHosts.length === 0 ? [] : ['--allow-host', allowedHosts.join()];
  const findings = worst
    .flatMap(({ finding }) => confirmations.confirmed.get(shownId(finding)) ?? [])
    .map((finding): ConfirmedFinding => {
      const args = [
        'check',
        '--in-place',
        ...(isDisposable ? ['--disposable'] : []),
        ...hosts,
        '--only',
        shownId(finding),
        '--',
        ...tests,
      ];
      return { ...finding, repeat: `${COMMAND} ${args.map(shellQuote).join(' ')}` };
    });
  return {
    findings: findings.sort((a, b) => b.harm - a.harm || (a.id < b.id ? -1 : 1)),
    unproven: unconfirmed.map(({ finding }) => finding.id),
    unprovenRoutes: [...new Set(unconfirmed.flatMap(({ probe }) => routesOf(probe)))],
  };
}
