import type { ProcessTypes, RunObserver } from '../../sim/index.ts';
import { readableLine } from '../runtime/labels/log-lines.ts';
import type { LogNote } from '../runtime/labels/log-lines.ts';
import { hintFor } from '../runtime/hints.ts';
import type { HttpResponse } from '../runtime/requests/request-types.ts';
import { shorten } from '../runtime/labels/short-text.ts';

/** The lowest HTTP status that counts as a server error. */
const MIN_SERVER_ERROR_STATUS = 500;

interface LoggedError {
  readonly text: string;
  readonly event: number;
}

/**
 * Reports workload requests that got a server error. No property may forbid these, but an operator would
 * investigate them.
 */
export function serverErrors(): RunObserver<ProcessTypes> {
  /** The first response for which the server has logged a reason, or else the first of all. */
  let example: { readonly response: string; readonly reason: string | undefined } | null = null;
  let times = 0;
  /** The last error that each node's program has logged. */
  const logged = new Map<string, LoggedError>();
  /** The event in which each open request of the workload began, by its id. */
  const began = new Map<number, number>();
  return {
    watches: [
      (view) => ({
        onNote(node, observed) {
          const note = observed as LogNote | null;
          if (note?.kind === 'log' && note.level === 'error')
            logged.set(view.name(node), { text: note.text, event: view.events });
        },
        onRequest(_node, id, _body, origin) {
          if (origin < 0) began.set(id, view.events);
        },
        onRespond(node, id, response, origin) {
          const since = began.get(id);
          if (origin >= 0 || since === undefined) return;
          began.delete(id);
          const { status = 0, method = '', url = '' } = Object(response) as HttpResponse;
          if (status < MIN_SERVER_ERROR_STATUS) return;
          times += 1;
          if (example?.reason !== undefined) return;
          const server = /^\w+:\/\/([^/:]+)/.exec(url)?.[1] ?? view.name(node);
          const reason = reasonIn(logged.get(server), since);
          if (example === null || reason !== undefined)
            example = { response: `${method} ${url} returned status ${status}`, reason };
        },
      }),
    ],
    findings() {
      if (example === null) return {};
      const { response, reason } = example;
      const summary = times === 1 ? response : `${response}; ${times} responses in this run had a 5xx status`;
      const text =
        reason === undefined ? summary : `${summary}; it had logged: ${summarizeLoggedError(reason)}`;
      const hint = reason === undefined ? undefined : hintFor(reason);
      return {
        findings: [{ kind: 'server-error', subjects: [], text, ...(hint !== undefined && { remedy: hint }) }],
      };
    },
  };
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
