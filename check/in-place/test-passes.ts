import { join, resolve } from 'node:path';
import { stripVTControlCharacters } from 'node:util';
import { duration, formatCount, shellQuote } from '../../reports/index.ts';
import { writeFileWhole } from '../../runner/files/output-file.ts';
import { CommandError } from '../../runner/host/command-error.ts';
import type { Host } from '../../runner/host/host.ts';
import type { Interrupt } from '../../runner/host/interrupt.ts';
import { Refusal } from './databases/database-server.ts';
import type { DatabaseOptions } from './databases/database-servers.ts';
import type { RequestListener } from './experiments/observation.ts';
import { InPlaceRun } from './in-place-run.ts';
import type { RunEnd } from './in-place-run.ts';

/** Matches an exit by a signal. A shell reports SIGABRT, SIGKILL, SIGSEGV and SIGTERM with these codes. */
const KILLED = /^signal |^exit code (?:134|137|139|143)$/;
const SHOWN_LINES = 25;

/** A test command, and how it is run. */
export interface PassOptions extends DatabaseOptions {
  readonly tests: readonly string[];
  readonly out: string;
  /** How long working tests may go without a request or output. */
  readonly maxSilenceMs: number;
}

/** One run of the test command. */
export interface Pass extends RunEnd {
  readonly requests: number;
}

/** Runs a test command several times, each time from the same data, and compares each pass with the first. */
export class TestPasses {
  /** The command as a line for the shell. */
  readonly line: string;
  /** The file with the output of the last pass. */
  readonly logFile: string;
  readonly warnings = new Set<string>();
  readonly notes = new Set<string>();
  private readonly options: PassOptions;
  private readonly host: Host;
  private readonly interrupt: Interrupt;
  private first: Pass | null = null;

  constructor(options: PassOptions, host: Host, interrupt: Interrupt) {
    const { tests, out } = options;
    this.options = options;
    this.host = host;
    this.interrupt = interrupt;
    this.line = tests.length === 1 ? tests.join('') : tests.map(shellQuote).join(' ');
    this.logFile = join(out, 'check', 'tests.log');
  }

  /** @throws {CommandError} if a database cannot be copied, or the first pass has no request */
  async run(listener: RequestListener, isStopped: () => boolean): Promise<Pass> {
    const { options, host, line, logFile } = this;
    if (this.first !== null && this.interrupt.pressed()) return this.first;
    const run = new InPlaceRun(listener, options, host);
    const end = await run.run(line, options.maxSilenceMs, isStopped);
    const pass = { ...end, output: stripVTControlCharacters(end.output), requests: listener.requests };
    this.first ??= pass;
    for (const warning of run.warnings) this.warnings.add(warning);
    for (const note of end.notes) this.notes.add(note);
    writeFileWhole(resolve(host.directory, logFile), pass.output);
    if (this.interrupt.pressed()) return pass;
    expectNoFailure(pass);
    if (pass === this.first) expectRequests(pass, line, logFile);
    return pass;
  }

  /** Whether a pass has failed, and has sent fewer requests than the first. Passing tests may just poll less often. */
  hasLostRequests({ exit, requests }: Pass): boolean {
    return (
      this.first !== null && requests < this.first.requests && (exit !== 'exit code 0' || requests === 0)
    );
  }

  /** Whether a pass has taken another course than the first. */
  hasDiverged({ exit, requests }: Pass): boolean {
    return this.first !== null && (exit !== this.first.exit || requests < this.first.requests);
  }

  /** Says why a pass has not reached the end of the tests, if it has not. */
  whyCutShort(pass: Pass): string | undefined {
    const { exit, hasTimedOut, requests } = pass;
    if (hasTimedOut)
      return `the tests had not finished, but were ended after ${duration(this.options.maxSilenceMs)} without a request or output: raise --max-silence`;
    if (exit !== null && KILLED.test(exit)) return `the tests were killed (${exit})`;
    if (this.first === null || !this.hasLostRequests(pass)) return undefined;
    return `the tests sent ${formatCount(this.first.requests, 'request')} without experiments, and only ${requests} with them: let them continue after a failure, or use --single-pass if they cannot run twice`;
  }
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
