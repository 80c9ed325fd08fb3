import { findingsObserver } from '../../../sim/runs/results/observers.ts';
import type { Micros, ProcessTypes, RunObserver } from '../../../sim/index.ts';
import { readableLine } from '../runtime/labels/log-lines.ts';
import type { LogNote } from '../runtime/labels/log-lines.ts';
import { hintFor } from '../runtime/hints.ts';
import type { HttpResponse } from '../runtime/requests/request-types.ts';
import { shorten } from '../runtime/labels/short-text.ts';
import { serverErrorMonitor } from './ready-made/no-server-errors.ts';
import { trackOperations } from './ready-made/operations.ts';
import type { Operation } from './ready-made/operations.ts';

/** The lowest HTTP status that counts as a server error. */
const MIN_SERVER_ERROR_STATUS = 500;

interface LoggedError {
  readonly text: string;
  readonly event: number;
}

/**
 * Reports the workload requests with a server error that `noServerErrors` does not exempt. No property may forbid these, but
 * an operator would investigate them.
 */
export function serverErrors(): RunObserver<ProcessTypes> {
  /** The first response for which the server has logged a reason, or else the first of all. */
  let example: {
    readonly response: string;
    readonly reason: string | undefined;
    readonly at: Micros;
  } | null = null;
  let times = 0;
  /** The last error that each node's program has logged. */
  const logged = new Map<string, LoggedError>();
  /** What the server had logged when a server error arrived, by the event of its request. */
  const reasons = new Map<number, string | undefined>();
  const record = ({ response, requestEvent, requestedAt }: Operation): void => {
    const { status, error = '', method = '', url = '' } = Object(response) as HttpResponse;
    const reason = reasons.get(requestEvent);
    times += 1;
    if (example === null || (example.reason === undefined && reason !== undefined))
      example = {
        response: status === undefined ? error : `${method} ${url} returned status ${status}`,
        reason,
        at: requestedAt,
      };
  };
  const ignore = (): void => {};
  return findingsObserver((view) => ({
    parts: [
      {
        onNote(node, observed) {
          const note = observed as LogNote | null;
          if (note?.kind === 'log' && note.level === 'error')
            logged.set(view.name(node), { text: note.text, event: view.events });
        },
        ...trackOperations(view, (operation) => () => {
          const { status = 0, url = '' } = Object(operation.response) as HttpResponse;
          if (status < MIN_SERVER_ERROR_STATUS) return;
          const server = /^\w+:\/\/([^/:]+)/.exec(url)?.[1] ?? view.name(operation.node);
          reasons.set(operation.requestEvent, reasonIn(logged.get(server), operation.requestEvent));
        }),
      },
      serverErrorMonitor(view, { exercise: ignore, violate: ignore }, record),
    ],
    found() {
      if (example === null) return [];
      const { response, reason, at: atMicros } = example;
      const summary =
        times === 1 ? response : `${response}; ${times} unexplained responses in this run had a 5xx status`;
      const text =
        reason === undefined ? summary : `${summary}; it had logged: ${summarizeLoggedError(reason)}`;
      const hint = reason === undefined ? undefined : hintFor(reason);
      return [{ kind: 'server-error', text, atMicros, ...(hint !== undefined && { remedy: hint }) }];
    },
  }));
}

/**
 * Returns the text of an error that can explain the response to a request that began in the event `since`. An earlier
 * error counts only if it is a known mistake in the setup, because such a mistake lasts.
 */
function reasonIn(error: LoggedError | undefined, since: number): string | undefined {
  if (error === undefined) return undefined;
  return error.event >= since || hintFor(error.text) !== undefined ? error.text : undefined;
}

/** Returns the first line of a logged error and its cause, without stack frames. */
function summarizeLoggedError(text: string): string {
  const lines = readableLine(text)
    .split('\n')
    .filter((line) => !/^\s+at /.test(line));
  // Node prints an error's fields in braces after its first line.
  const [first = '', ...others] = lines.map((line) => line.replace(/ \{$/, ''));
  const cause = others
    .map((line) => /^\s*\[cause\]: (.*)$/.exec(line)?.[1])
    .find((each) => each !== undefined);
  return cause === undefined ? shorten(first) : `${shorten(first)}, caused by ${shorten(cause)}`;
}
