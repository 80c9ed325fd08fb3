import { join, resolve } from 'node:path';
import { stripVTControlCharacters } from 'node:util';
import { COMMAND, shellQuote } from '../../reports/index.ts';
import { writeFileWhole } from '../../runner/files/output-file.ts';
import { CommandError } from '../../runner/host/command-error.ts';
import type { Host } from '../../runner/host/host.ts';
import type { Interrupt } from '../../runner/host/interrupt.ts';
import type { Accepted } from '../accept-file.ts';
import type { CheckReport, ConfirmedFinding } from '../check-report.ts';
import { routesOf } from '../shard.ts';
import type { CheckShard } from '../shard.ts';
import { Refusal } from './databases/database-server.ts';
import { Budget } from './experiments/budget.ts';
import { Explorer } from './experiments/explorer.ts';
import { InPlaceRun } from './in-place-run.ts';
import type { RunEnd } from './in-place-run.ts';

const ONLY_IN_SIMULATION =
  'kills, two instances and exact replay, which only the simulation can try (without --in-place)';
const FURTHER_LEAKS = 'leaks of pooled connections other than the first';
const SHOWN_LINES = 25;

/** The options that only `check --in-place` has. */
export interface InPlaceOptions {
  /** The id of the only finding to look for, or null to look for all findings. */
  readonly only: string | null;
  /** The hosts other than this machine on which databases may be copied. */
  readonly allowedHosts: readonly string[];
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
  const { tests, forMs, maxExperiments, shard, only, accepted, acceptFile } = request;
  // One word is a line for the shell.
  const line = tests.length === 1 ? tests.join('') : tests.map(shellQuote).join(' ');
  const logFile = join(request.out, 'check', 'tests.log');
  host.progress.notes([`Running ${line} on copies of its databases`]);
  const progress = host.progress.work({ total: null, forMs: null, what: 'experiments', atMost: false });
  const budget = new Budget(forMs, maxExperiments, () => host.clock());
  const isStopped = (): boolean =>
    interrupt.pressed() || (only !== null && explorer.confirmations.confirmed.has(only));
  const explorer: Explorer = new Explorer({
    ...{ accepted, budget, shard, only, directory: host.directory, isStopped },
    onProgress: () =>
      progress.update({
        done: budget.experiments,
        failures: explorer.results.major.length,
        elapsedMs: budget.elapsedMs,
      }),
  });
  const end = await new InPlaceRun(explorer, request.allowedHosts, host)
    .run(line, isStopped)
    .finally(() => progress.end());
  const output = stripVTControlCharacters(end.output);
  writeFileWhole(resolve(host.directory, logFile), output);
  if (!interrupt.pressed()) expectRequests({ ...end, output }, explorer.requests, line, logFile);

  explorer.close();
  return {
    ...{ system: '', source: 'in-place', requests: explorer.requests, acceptFile },
    ...findingsOf(explorer, request),
    ...explorer.results.report(explorer.whyLeft),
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

function expectRequests(
  { failure, exit, output, hasSeenDatabase, connectionErrors }: RunEnd,
  requests: number,
  line: string,
  logFile: string,
): void {
  if (failure?.error instanceof Refusal)
    throw new CommandError('usage', `check --in-place has stopped the tests: ${failure.error.message}`, {
      notes: failure.error.notes,
    });
  if (failure !== null) throw failure.error;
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
  { tests, allowedHosts }: InPlaceRequest,
): Pick<CheckReport, 'findings' | 'unproven' | 'unprovenRoutes'> {
  const worst = results.major.flatMap((examples) => examples.slice(0, 1));
  const unconfirmed = worst.filter(({ finding }) => !confirmations.confirmed.has(finding.id));
  const hosts = allowedHosts.length === 0 ? [] : ['--allow-host', allowedHosts.join()];
  const findings = worst
    .flatMap(({ finding }) => confirmations.confirmed.get(finding.id) ?? [])
    .map((finding): ConfirmedFinding => {
      const args = ['check', '--in-place', ...hosts, '--only', finding.id, '--', ...tests];
      return { ...finding, repeat: `${COMMAND} ${args.map(shellQuote).join(' ')}` };
    });
  return {
    findings: findings.sort((a, b) => b.harm - a.harm || (a.id < b.id ? -1 : 1)),
    unproven: unconfirmed.map(({ finding }) => finding.id),
    unprovenRoutes: [...new Set(unconfirmed.flatMap(({ probe }) => routesOf(probe)))],
  };
}
