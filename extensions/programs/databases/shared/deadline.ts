import { readFileSync } from 'node:fs';
import { ProgramError } from '../../../../platform/programs/program-error.ts';

/** The default of `LOCKSTEP_SERVER_TIMEOUT`. A healthy server stays far below it. */
const DEFAULT_SECONDS = 120;

/** The longest delay that `setTimeout` supports, in milliseconds. */
const MAX_DELAY_MS = 2 ** 31 - 1;

/** Loading or dumping a schema gets this many times the usual limit. */
export const BULK_WORK = 5;

const QUOTED_LINES = 20;

/**
 * Returns the real time in milliseconds that a real process gets for one piece of work, multiplied by `factor`.
 *
 * @throws {ProgramError} if `LOCKSTEP_SERVER_TIMEOUT` is invalid
 */
export function serverTimeout(factor = 1): number {
  const stated = process.env['LOCKSTEP_SERVER_TIMEOUT'] ?? '';
  const seconds = stated === '' ? DEFAULT_SECONDS : Number(stated);
  if (seconds > 0) return Math.min(Math.ceil(seconds * factor * 1000), MAX_DELAY_MS);
  throw new ProgramError(`LOCKSTEP_SERVER_TIMEOUT must be a number of seconds, and is '${stated}'`, null);
}

/** Returns the last lines of a real process's log, or none if it has not written one. */
export function lastLines(log: string): readonly string[] {
  try {
    return readFileSync(log, 'utf8').split('\n').filter(Boolean).slice(-QUOTED_LINES);
  } catch {
    return [];
  }
}

/** Creates the error for a real process that has used up its time. `failure` says what it has not done. */
export function timeoutError(failure: string, ms: number, output: readonly string[]): ProgramError {
  const quoted = output.length === 0 ? 'Its log is empty' : `Its log ends with:\n${output.join('\n')}`;
  return new ProgramError(
    `${failure} within ${ms / 1000} s of real time. If it is only slow, set LOCKSTEP_SERVER_TIMEOUT to more seconds. ${quoted}`,
    null,
  );
}

/** The limit of one wait for a real process. Its error quotes the process's log. */
export class Deadline {
  private readonly failure: string;
  private readonly log: string;
  private readonly ms: number;
  private readonly startedAt = performance.now();

  /**
   * @param failure what has gone wrong if the time runs out: `the Redis server has not started`
   * @param log the path of the process's log
   */
  constructor(failure: string, log: string, factor = 1) {
    this.failure = failure;
    this.log = log;
    this.ms = serverTimeout(factor);
  }

  /** For a loop that polls. @throws {ProgramError} if the time has run out */
  check(): void {
    if (performance.now() - this.startedAt > this.ms) throw this.error();
  }

  /** Waits for `work`. @throws {ProgramError} if the time runs out first */
  limit<T>(work: Promise<T>): Promise<T> {
    return new Promise((resolve, reject) => {
      const left = Math.max(0, this.startedAt + this.ms - performance.now());
      const timer = setTimeout(() => reject(this.error()), left).unref();
      const stop = (): void => clearTimeout(timer);
      work.then(stop, stop);
      work.then(resolve, reject);
    });
  }

  private error(): ProgramError {
    return timeoutError(this.failure, this.ms, lastLines(this.log));
  }
}

/**
 * Throws if a tool such as `psql` failed because `execFile` ended it after `serverTimeout(BULK_WORK)`.
 *
 * @throws {ProgramError} with the tool's output
 */
export function expectInTime(tool: string, error: unknown): void {
  const {
    killed,
    stdout = '',
    stderr = '',
  } = error as { killed?: boolean; stdout?: string; stderr?: string };
  if (killed !== true) return;
  const output = `${stdout}\n${stderr}`.split('\n').filter(Boolean).slice(-QUOTED_LINES);
  throw timeoutError(`${tool} has not finished`, serverTimeout(BULK_WORK), output);
}
