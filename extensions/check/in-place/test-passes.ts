import { existsSync, realpathSync } from 'node:fs';
import { resolve } from 'node:path';
import { joinPath, relativePath } from '../../../reports/paths.ts';
import { duration, formatCount, printable } from '../../../reports/index.ts';
import { CommandError } from '../../../runner/host/command-error.ts';
import type { Host } from '../../../runner/host/host.ts';
import type { Interrupt } from '../../../runner/host/interrupt.ts';
import { explainViewErrors } from '../../programs/api/sandbox.ts';
import { commandLine, lastLines } from '../record/command-output.ts';
import type { Stall } from './command/damaged-processes.ts';
import { finishTestLog, openTestLog } from './command/test-log.ts';
import { Refusal } from './databases/database-server.ts';
import type { DatabaseOptions } from './databases/database-servers.ts';
import type { RequestListener } from './experiments/observation.ts';
import { describeRefused } from './command/refused-servers.ts';
import { InPlaceRun } from './in-place-run.ts';
import type { RunEnd } from './in-place-run.ts';

/** Matches an exit by a signal. A shell reports SIGABRT, SIGKILL, SIGSEGV and SIGTERM with these codes. */
const KILLED = /^signal |^exit code (?:134|137|139|143)$/;
const SUCCESS = 'exit code 0';
/** The maximum number of passes that look for routes. */
const MAX_PASSES = 3;
/** Tests that can run twice send at least this part of their requests again. They may poll less often, or fail elsewhere. */
const MIN_REPEATED_PART = 0.5;

const SYMPTOMS: Readonly<Record<Stall['symptom'], string>> = {
  blocked: 'its event loop was blocked',
  idle: 'it was waiting with nothing left to do',
  silent: 'the tests made no progress',
};

/** A test command, and how it is run. */
export interface PassOptions extends DatabaseOptions {
  readonly tests: readonly string[];
  readonly out: string;
  /** How long working tests may go without a request or output. */
  readonly maxSilenceMs: number;
  /** The hosts, servers and sockets outside the view that the tests may use. */
  readonly allowed: readonly string[];
}

/** One run of the test command. */
export interface Pass extends RunEnd {
  readonly requests: number;
  /** Whether Lockstep has ended a damaged process, whose remaining tests have then not run. */
  readonly hasStalled: boolean;
}

const hasSucceeded = ({ exit, hasStalled }: Pass): boolean => exit === SUCCESS && !hasStalled;

/**
 * Runs a test command several times, each time from the same data, and compares how far the passes get.
 *
 * `runFirst` comes first, and `check-in-place.ts` decides how often `runAgain` follows. That caller also
 * resets the listener's count of requests before each further pass, since it measures how far a pass gets.
 */
export class TestPasses {
  /** The command as a line for the shell. */
  readonly line: string;
  /** The file with the output of the first pass. */
  readonly logFile: string;
  readonly warnings = new Set<string>();
  readonly notes = new Set<string>();
  /** One sentence for each damaged process that Lockstep has ended. */
  readonly stalls: string[] = [];
  /** Whether an original database has changed during a pass, or could not be compared. */
  mayHaveChangedOriginal = false;
  /** Whether an original database is known to have changed. No further pass then runs. */
  hasChangedOriginal = false;
  /** It is false once a pass has timed out, been refused, changed an original, or failed much earlier than the first. */
  isRepeatable = true;
  private readonly options: PassOptions;
  private readonly host: Host;
  private readonly interrupt: Interrupt;
  private readonly passes: Pass[] = [];

  constructor(options: PassOptions, host: Host, interrupt: Interrupt) {
    const { tests, out } = options;
    this.options = options;
    this.host = host;
    this.interrupt = interrupt;
    this.line = commandLine(tests);
    this.logFile = joinPath(out, 'check', 'tests.log');
  }

  /** The number of requests in the pass that has got furthest. */
  get maxRequests(): number {
    return Math.max(...this.passes.map(({ requests }) => requests));
  }

  /** Says what the tests have lacked because they have run in a view. */
  get obstacles(): readonly string[] {
    const refused = this.passes.flatMap(({ refusedServers }) => refusedServers);
    const failed = this.hasSucceeded ? [] : this.passes.map(({ output }) => output);
    const ports = this.passes.flatMap(({ databasePorts }) => databasePorts);
    return [...describeRefused(refused, ports), ...explainViewErrors(failed.join())];
  }

  /** Whether the tests have succeeded in any pass. */
  get hasSucceeded(): boolean {
    return this.passes.some(hasSucceeded);
  }

  /** Whether the tests have failed in each pass. A script that Lockstep has ended because it was idle has not. */
  get hasAlwaysFailed(): boolean {
    return this.passes.every(
      ({ exit, hasStalled, hasTimedOut }) => hasStalled || hasTimedOut || (exit ?? SUCCESS) !== SUCCESS,
    );
  }

  /** Whether the last pass is not known to have succeeded, and another one is allowed. */
  get canCatchUp(): boolean {
    const { passes } = this;
    return (
      this.isRepeatable &&
      (passes.length < MAX_PASSES || this.isAtFirstStall) &&
      !passes.slice(-1).some(hasSucceeded)
    );
  }

  /** Whether the last pass has stalled, and no earlier one has. */
  get isAtFirstStall(): boolean {
    return this.passes.findIndex(({ hasStalled }) => hasStalled) === this.passes.length - 1;
  }

  get hasLastStalled(): boolean {
    return this.passes.at(-1)?.hasStalled === true;
  }

  /** The test files that a runner has planned, and that no pass has started. */
  get filesNotRun(): readonly string[] {
    const events = this.passes.flatMap(({ testFiles }) => testFiles);
    const files = new Set(events.map(({ file }) => file));
    for (const { kind, file } of events) if (kind === 'started') files.delete(file);
    return Array.from(files, (file) => this.nameOf(file)).sort();
  }

  /** Says why the passes have ended early, or why none has reached the end of the tests. */
  get whyCutShort(): string | undefined {
    const { passes, maxRequests, options } = this;
    if (passes.some((pass) => hasSucceeded(pass) && pass.requests > 0)) return undefined;
    const furthest = passes.filter(({ requests, hasStalled }) => requests === maxRequests && !hasStalled);
    if (furthest.length === 0)
      return 'a stalled process was ended, and no other run of the tests has made up for its remaining tests';
    if (furthest.every(({ hasTimedOut }) => hasTimedOut))
      return `the tests had not finished, but were ended after ${duration(options.maxSilenceMs)} without a request or output: raise --max-silence`;
    if (furthest.every(({ exit, hasTimedOut }) => hasTimedOut || KILLED.test(exit ?? '')))
      return `the tests were killed (${furthest[0]?.exit})`;
    const advances = passes.filter(({ requests }, at) =>
      passes.slice(0, at).every((earlier) => earlier.requests < requests),
    );
    if (advances.length < MAX_PASSES) return undefined;
    return 'the tests failed in every pass, and got further each time: let them continue after a failure';
  }

  /** @throws {CommandError} if a database cannot be copied, or the tests send no request */
  async runFirst(listener: RequestListener, isStopped: () => boolean): Promise<Pass> {
    const pass = await this.run(listener, isStopped, this.logFile);
    if (this.interrupt.pressed()) return pass;
    expectNoFailure(pass);
    expectRequests(pass, this);
    return pass;
  }

  /** Runs a further pass. If the tests turn out not to run twice, that is a note in the report, and no error. */
  async runAgain(listener: RequestListener, isStopped: () => boolean): Promise<void> {
    const [first] = this.passes;
    if (first === undefined) throw new TypeError('the first pass has not run');
    const logFile = joinPath(this.options.out, 'check', 'tests-again.log');
    const { exit, requests, failure, hasStalled } = await this.run(listener, isStopped, logFile);
    if (isStopped()) return;
    if (failure?.error instanceof Refusal) this.stopRepeating(`was stopped: ${failure.error.message}`);
    else if (failure !== null) throw failure.error;
    else if (
      !hasStalled &&
      requests < MIN_REPEATED_PART * first.requests &&
      (exit !== SUCCESS || requests === 0)
    )
      this.stopRepeating(
        `sent only ${requests} of ${formatCount(first.requests, 'request')} (see ${logFile}); --single-pass gives the first more of the budget`,
      );
  }

  private reportStall({ pid, testFile, request, symptom }: Stall): void {
    const name = testFile === null ? `process ${pid}` : `the process of ${this.nameOf(testFile)}`;
    const text = `Lockstep ended ${name}, because ${SYMPTOMS[symptom]} after experiments with ${request}`;
    this.stalls.push(text);
    this.host.progress.notes([printable(text)]);
  }

  private nameOf(file: string): string {
    return relativePath(realpathSync(this.host.directory), file);
  }

  private stopRepeating(reason: string): void {
    this.isRepeatable = false;
    this.notes.add(`what needed another run of the tests, which ${reason}`);
  }

  private async run(listener: RequestListener, isStopped: () => boolean, logFile: string): Promise<Pass> {
    const { options, host, line, passes } = this;
    const earlierStalls = this.stalls.length;
    const run = new InPlaceRun(listener, options, host);
    const end = await run.run(line, {
      maxSilenceMs: options.maxSilenceMs,
      allowed: options.allowed.flatMap((name) =>
        name.includes('/') ? spellingsOf(name, host.directory) : name,
      ),
      mayStartSlowly: passes.length === 0,
      isStopped,
      onOutput: openTestLog(resolve(host.directory, logFile)),
      onStall: (stall) => this.reportStall(stall),
    });
    finishTestLog(resolve(host.directory, logFile));
    this.mayHaveChangedOriginal ||= !run.databases.areOriginalsIntact;
    this.hasChangedOriginal ||= run.databases.hasChangedOriginal;
    if (this.hasChangedOriginal || end.hasTimedOut) this.isRepeatable = false;
    for (const warning of run.warnings) this.warnings.add(warning);
    for (const note of end.notes) this.notes.add(note);
    const pass = { ...end, requests: listener.requests, hasStalled: this.stalls.length > earlierStalls };
    passes.push(pass);
    return pass;
  }
}

/** A client names a socket as it is configured, and the view needs its absolute path. */
function spellingsOf(path: string, directory: string): readonly string[] {
  const absolute = resolve(realpathSync(directory), path);
  return [path, absolute, ...(existsSync(absolute) ? [realpathSync(absolute)] : [])];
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
  { line, logFile, obstacles }: TestPasses,
): void {
  if (requests > 0 && hasSeenDatabase) return;
  const missing =
    requests === 0
      ? 'sent no HTTP request to a Node server'
      : 'used no PostgreSQL, MySQL, MariaDB, MongoDB or Redis server';
  const advice = obstacles.map((text) => `Note that ${text}.`);
  throw new CommandError('usage', `'${line}' has ${missing} (${exit ?? 'it was ended'})`, {
    notes: [...lastLines(output), ...connectionErrors, ...advice, `The whole output is in ${logFile}.`],
  });
}
