import type { ProcessTypes, RunObserver } from '../../sim/index.ts';
import { readableLine } from '../runtime/labels/log-lines.ts';
import type { LogNote } from '../runtime/labels/log-lines.ts';
import { hintFor } from '../runtime/hints.ts';
import type { HttpResponse } from '../runtime/requests/request-types.ts';
import { shorten } from '../runtime/labels/short-text.ts';

/** The lowest HTTP status that counts as a server error. */
const MIN_SERVER_ERROR_STATUS = 500;

/**
 * Reports workload requests that got a server error. No property may forbid these, but an operator would
 * investigate them.
 */
export function serverErrors(): RunObserver<ProcessTypes> {
  let first: string | null = null;
  let times = 0;
  /** The last error that each node's program has logged, which usually explains a server error. */
  const logged = new Map<string, string>();
  let reason: string | undefined;
  return {
    watches: [
      (view) => ({
        onNote(node, observed) {
          const note = observed as LogNote | null;
          if (note?.kind === 'log' && note.level === 'error') logged.set(view.name(node), note.text);
        },
        onRespond(node, _id, response, origin) {
          if (origin >= 0 || typeof response !== 'object' || response === null) return;
          const { status = 0, method = '', url = '' } = response as HttpResponse;
          if (status < MIN_SERVER_ERROR_STATUS) return;
          first ??= `${method} ${url} returned status ${status}`;
          times += 1;
          const server = /^\w+:\/\/([^/:]+)/.exec(url)?.[1] ?? view.name(node);
          reason ??= logged.get(server);
        },
      }),
    ],
    findings() {
      if (first === null) return {};
      const summary = times === 1 ? first : `${first}; ${times} responses in this run had a 5xx status`;
      const text =
        reason === undefined ? summary : `${summary}; it had logged: ${summarizeLoggedError(reason)}`;
      const hint = reason === undefined ? undefined : hintFor(reason);
      return {
        findings: [{ kind: 'server-error', subjects: [], text, ...(hint !== undefined && { remedy: hint }) }],
      };
    },
  };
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
