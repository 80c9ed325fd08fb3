import type { Micros, ObligationResult } from '../../../../sim/index.ts';
import { normalizeMessage } from '../../../../sim/checks/property/signature.ts';
import type { Audit } from '../../../../sim/runs/results/audit.ts';
import type { AuditedRun } from '../../../../sim/system/audit/audited-run.ts';
import { readableLine } from '../../runtime/labels/log-lines.ts';
import type { LogNote } from '../../runtime/labels/log-lines.ts';
import { programOf } from '../../runtime/program-states.ts';
import type { HttpResponse } from '../../runtime/requests/request-types.ts';
import { isEngineError, isTolerated, parseLoggedError } from '../../runtime/tolerated-errors.ts';
import { refusalIn } from '../caught-refusals.ts';
import { NO_SERVER_ERRORS } from '../ready-made/no-server-errors.ts';
import { kindOf, trackOperations } from '../ready-made/operations.ts';

const INTERNAL_SERVER_ERROR = 500;

/**
 * A fault excuses the server errors around it, whatever their cause. But if the project's own code has logged an error of
 * the language during such a request, that code is faulty, whether or not a fault has led there. It is only
 * a doubt if a program has lacked something in the simulation during that request.
 */
export function faultyCodeAudit({ input: { seed } }: AuditedRun): Audit {
  const found = new Map<string, ObligationResult>();
  let last: { readonly at: Micros; readonly message: string; readonly place: string } | undefined;
  let lastLackEvent = -1;
  return {
    watches: [
      (view) => ({
        ...trackOperations(view, (operation) => () => {
          const { status } = Object(operation.response) as HttpResponse;
          if (status !== INTERNAL_SERVER_ERROR || last === undefined || last.at < operation.requestedAt)
            return;
          const id = `the server errors of ${kindOf(operation.request)} from ${last.place} (${normalizeMessage(last.message)})`;
          if (found.get(id)?.isFailure === true) return;
          found.set(id, {
            id,
            isMet: false,
            ...(lastLackEvent < operation.requestEvent
              ? { isFailure: true, reason: `because faulty code has logged this with seed ${seed}` }
              : { reason: `which followed something that is not simulated with seed ${seed}` }),
            remedy: "Fix it, or name the error in the program's option tolerate.",
          });
        }),
        onNote(node, observed) {
          if (refusalIn(view, node, observed) !== null) lastLackEvent = view.events;
          const note = observed as LogNote | null;
          if (note?.kind !== 'log' || note.level !== 'error') return;
          const text = readableLine(note.text);
          const { message, place } = parseLoggedError(text);
          if (!isEngineError(message) || place === null || place.includes('node_modules')) return;
          if (isTolerated(text, programOf(view.state(node))?.invocation.tolerate ?? [])) return;
          last = { at: view.now, message, place };
        },
      }),
    ],
    results: ({ properties }) =>
      properties.some(({ id }) => id === NO_SERVER_ERRORS) ? [...found.values()] : [],
  };
}
