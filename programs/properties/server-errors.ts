import type { ProcessTypes, RunObserver } from '../../sim/index.ts';
import { readableLine } from '../runtime/labels/log-lines.ts';
import type { LogNote } from '../runtime/labels/log-lines.ts';
import { hintFor } from '../runtime/hints.ts';
import type { HttpResponse } from '../runtime/requests/request-types.ts';
import { shorten } from '../runtime/labels/short-text.ts';

/** Status codes from here on say that a server has failed, and not the one who asked. */
const MIN_SERVER_ERROR_STATUS = 500;

/** Finds out which requests of the plan a server has failed to answer: no property forbids it, and an operator would look at it. */
export function serverErrors(): RunObserver<ProcessTypes> {
  let first: string | null = null;
  let times = 0;
  /** By node, the last error that its program has logged: it mostly says why. */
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
      const summary = times === 1 ? first : `${first}; ${times} such responses in this run`;
      const text =
        reason === undefined ? summary : `${summary}; it had logged: ${summarizeLoggedError(reason)}`;
      const hint = reason === undefined ? undefined : hintFor(reason);
      return {
        findings: [{ kind: 'server-error', subjects: [], text, ...(hint !== undefined && { remedy: hint }) }],
      };
    },
  };
}

/** The first line of what was logged, and the error that caused it, without the places. */
function summarizeLoggedError(text: string): string {
  const lines = readableLine(text)
    .split('\n')
    .filter((line) => !/^\s+at /.test(line));
  // Fields of an error follow in braces.
  const [first = '', ...others] = lines.map((line) => line.replace(/ \{$/, ''));
  const cause = others
    .map((line) => /^\s*\[cause\]: (.*)$/.exec(line)?.[1])
    .find((each) => each !== undefined);
  return cause === undefined ? shorten(first) : `${shorten(first)}, caused by ${shorten(cause)}`;
}
