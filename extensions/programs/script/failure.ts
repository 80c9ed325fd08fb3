import { parseRealFrame } from '../runtime/real-frame.ts';
import { joinPath, relativePath } from '../../../reports/paths.ts';
import { duration } from '../../../sim/format/text/number-format.ts';
import type { RunResult, ReportFormatters } from '../../../sim/index.ts';
import { NO_CRASH } from '../../../sim/checks/property/built-in.ts';
import { lastEvents } from './last-events.ts';
import type { RecordedEvents } from './recorded-events.ts';
import { printable } from '../../../reports/terminal/printable.ts';

/** The way in which a script has failed: it threw an error, or it never finished. */
export type ScriptFailure = { readonly error: unknown } | 'unfinished';

/** The information about a failed run that its error message and trace file need. */
export interface FailedRun {
  readonly seed: number | string;
  readonly result: RunResult;
  readonly trace: RecordedEvents;
  readonly labels: ReportFormatters;
  /** An error whose stack shows where `simulate` was called. */
  readonly calledAt: Error;
}

const UNFINISHED =
  'the script did not finish. It may be waiting for a response that never comes, or for something outside the simulation, such as a ' +
  'real timer';

/**
 * Writes a failed run's trace file, and builds its error. The message includes the seed, the last events and
 * the path of that file.
 */
export function buildFailureError(
  failure: ScriptFailure,
  { seed, result, trace, labels, calledAt }: FailedRun,
): Error {
  const place = callSiteOf(calledAt);
  const name = place.replace(/^.*\//, '').replace(/(\.[cm]?[jt]sx?)?:(\d+)$/, '-$2');
  const file = joinPath('reports', 'out', 'simulate', `${name}-seed-${seed}`, 'trace.jsonl');
  trace.write(file, { name, place, seed, result });
  const details = [
    `seed ${seed}, after ${duration(result.virtualMicros / 1000)} of virtual time. The last events:`,
    ...lastEvents(trace.events, labels).map(printable),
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
  if (failure === 'unfinished') {
    const { undecided, remedy } = result.properties.find(({ id }) => id === NO_CRASH.id) ?? {};
    const message =
      undecided === undefined ? UNFINISHED : `the script has ended ${undecided}\nHint: ${remedy}`;
    return errorAtCallSite(calledAt, message, details);
  }
  return failure.error instanceof Error
    ? appendToMessage(failure.error, details)
    : errorAtCallSite(calledAt, String(failure.error), details);
}

/** Builds an error whose stack points to the call of `simulate`. */
function errorAtCallSite(calledAt: Error, message: string, details: string): Error {
  const [, ...frames] = (calledAt.stack ?? '').split('\n');
  calledAt.message = message;
  calledAt.stack = [`Error: ${message}`, ...frames].join('\n');
  return appendToMessage(calledAt, details);
}

/**
 * Appends the run's details to an error's message and stack. The same error object is returned, because test
 * runners display its other fields.
 */
function appendToMessage(error: Error, details: string): Error {
  const { message, stack = '' } = error;
  const whole = `${message}\n\n${details}`;
  const change = (value: string): PropertyDescriptor => ({ value, writable: true, configurable: true });
  // A DOMException's message is read-only, so it cannot simply be assigned.
  return Object.defineProperties(error, {
    message: change(whole),
    stack: change(stack.replace(message, () => whole)),
  });
}

/**
 * Returns the location of the `simulate` call relative to the working directory, such as
 * `tests/lock.test.ts:12`.
 */
function callSiteOf({ stack = '' }: Error): string {
  const [, caller = ''] = stack.split('\n');
  const frame = parseRealFrame(caller);
  return frame === null ? 'script:0' : `${relativePath('', frame.file)}:${frame.line}`;
}
