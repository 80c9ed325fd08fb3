import { isAbsolute, join, relative } from 'node:path';
import { fileURLToPath } from 'node:url';
import { duration } from '../../sim/format/text/number-format.ts';
import type { RunResult, SystemWords } from '../../sim/index.ts';
import { lastEvents } from './last-events.ts';
import type { RecordedEvents } from './recorded-events.ts';
import { printable } from '../../reports/terminal/printable.ts';

/** How a script has ended: it has thrown something, or it waits for ever. */
export type Failure = { readonly error: unknown } | 'unfinished';

/** What is known of a run that has failed. */
export interface FailedRun {
  readonly seed: number | string;
  readonly result: RunResult;
  readonly trace: RecordedEvents;
  readonly words: SystemWords;
  /** An error that was made where the run was asked for. */
  readonly calledAt: Error;
}

const UNFINISHED =
  'the script did not finish. It may be waiting for a response that never comes, or for something outside the simulation, such as a ' +
  'real timer';

/** The error that tells of a failure: with the seed, the last events, and the file that has all of them, which is written. */
export function errorOf(failure: Failure, { seed, result, trace, words, calledAt }: FailedRun): Error {
  const place = callSiteOf(calledAt);
  const name = place.replace(/^.*\//, '').replace(/(\.[cm]?[jt]sx?)?:(\d+)$/, '-$2');
  const file = join('reports', 'out', 'simulate', `${name}-seed-${seed}`, 'trace.jsonl');
  trace.write(file, { name, place, seed, result });
  const details = [
    `seed ${seed}, after ${duration(result.virtualMicros / 1000)} of virtual time. The last events:`,
    ...lastEvents(trace.events, words).map(printable),
    `All events: ${file}`,
  ].join('\n');
  const { violation } = result;
  if (violation !== null) {
    const { property, node, message, remedy } = violation;
    const hint = remedy === undefined ? '' : `\nHint: ${remedy}`;
    return errorAtCallSite(
      calledAt,
      `${node ?? 'the system'} violates ${property}: ${message}${hint}`,
      details,
    );
  }
  if (failure === 'unfinished') return errorAtCallSite(calledAt, UNFINISHED, details);
  return failure.error instanceof Error
    ? appendToMessage(failure.error, details)
    : errorAtCallSite(calledAt, String(failure.error), details);
}

/** An error at the place where the run was asked for. */
function errorAtCallSite(calledAt: Error, message: string, details: string): Error {
  const [, ...frames] = (calledAt.stack ?? '').split('\n');
  calledAt.message = message;
  calledAt.stack = [`Error: ${message}`, ...frames].join('\n');
  return appendToMessage(calledAt, details);
}

/** The error as it was thrown, for test runners show what they know of it. Its message tells of the run, too. */
function appendToMessage(error: Error, details: string): Error {
  const { message, stack = '' } = error;
  const whole = `${message}\n\n${details}`;
  const change = (value: string): PropertyDescriptor => ({ value, writable: true, configurable: true });
  // Those of the web's kind have a message that cannot be assigned.
  return Object.defineProperties(error, {
    message: change(whole),
    stack: change(stack.replace(message, () => whole)),
  });
}

/** The line that asked for the run, as seen from here: `tests/lock.test.ts:12`. */
function callSiteOf({ stack = '' }: Error): string {
  const [, caller = ''] = stack.split('\n');
  const [, path = 'script', line = '0'] = /((?:file:\/\/)?\/[^()]+):(\d+):\d+\)?$/.exec(caller) ?? [];
  const file = path.startsWith('file:') ? fileURLToPath(path) : path;
  return `${isAbsolute(file) ? relative('', file) : file}:${line}`;
}
