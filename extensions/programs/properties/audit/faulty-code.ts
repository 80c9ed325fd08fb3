import type { Micros, ObligationResult } from '../../../../sim/index.ts';
import type { Audit } from '../../../../sim/runs/results/audit.ts';
import type { AuditedRun } from '../../../../sim/system/audit/audited-run.ts';
import { readableLine } from '../../runtime/labels/log-lines.ts';
import type { LogNote } from '../../runtime/labels/log-lines.ts';
import { programOf } from '../../runtime/program-states.ts';
import type { HttpResponse } from '../../runtime/requests/request-types.ts';
import { formatError, isEngineError, isTolerated, parseLoggedError } from '../../runtime/tolerated-errors.ts';
import { NO_SERVER_ERRORS } from '../ready-made/no-server-errors.ts';
import { trackOperations } from '../ready-made/operations.ts';

const INTERNAL_SERVER_ERROR = 500;

/**
 * A fault excuses the server errors around it, whatever their cause. But if the project's own code has logged an error of
 * the language during such a request, that code is faulty, whether or not a fault has led there.
 */
export function faultyCodeAudit({ input: { seed } }: AuditedRun): Audit {
  const found = new Map<string, ObligationResult>();
  let last: { readonly at: Micros; readonly error: string; readonly place: string } | undefined;
  return {
    watches: [
      (view) => ({
        ...trackOperations(view, (operation) => () => {
          const { status } = Object(operation.response) as HttpResponse;
          if (status !== INTERNAL_SERVER_ERROR || last === undefined || last.at < operation.requestedAt)
            return;
          found.set(last.place, {
            id: `the server errors from ${last.place}`,
            isMet: false,
            isFailure: true,
            reason: `because faulty code has logged this with seed ${seed}: ${last.error}`,
            remedy: "Fix it, or name the error in the program's option tolerate.",
          });
        }),
        onNote(node, observed) {
          const note = observed as LogNote | null;
          if (note?.kind !== 'log' || note.level !== 'error') return;
          const text = readableLine(note.text);
          const error = parseLoggedError(text);
          const { message, place } = error;
          if (!isEngineError(message) || place === null || place.includes('node_modules')) return;
          if (isTolerated(text, programOf(view.state(node))?.invocation.tolerate ?? [])) return;
          last = { at: view.now, error: formatError(error), place };
        },
      }),
    ],
    results: ({ properties }) =>
      properties.some(({ id }) => id === NO_SERVER_ERRORS) ? [...found.values()] : [],
  };
}
