import type { Claim, Micros } from '../../../../sim/index.ts';
import { failure, missed } from '../../../../sim/checks/property/claim.ts';
import { normalizeMessage } from '../../../../sim/checks/property/signature.ts';
import type { Audit } from '../../../../sim/system/audit/audited-run.ts';
import { readableLine } from '../../runtime/labels/log-lines.ts';
import type { LogNote } from '../../runtime/labels/log-lines.ts';
import { programOf } from '../../runtime/program-states.ts';
import type { HttpResponse } from '../../runtime/requests/request-types.ts';
import { isEngineError, isTolerated, parseLoggedError } from '../../runtime/tolerated-errors.ts';
import { Lacks } from '../lacks.ts';
import { NO_SERVER_ERRORS } from '../ready-made/no-server-errors.ts';
import { kindOf, trackOperations } from '../ready-made/operations.ts';

const INTERNAL_SERVER_ERROR = 500;

/**
 * A fault excuses the server errors around it, whatever their cause. But if the project's own code has logged an error of
 * the language during such a request, that code is faulty, whether or not a fault has led there. It is only
 * a gap if something that the simulation lacks can have caused it.
 */
export const faultyCodeAudit: Audit = ({ view, claim }) => {
  const found: Claim[] = [];
  let last: { readonly at: Micros; readonly message: string; readonly place: string } | undefined;
  const lacks = new Lacks(view);
  return {
    parts: [lacks],
    ...trackOperations(view, (operation) => () => {
      const { status } = Object(operation.response) as HttpResponse;
      if (status !== INTERNAL_SERVER_ERROR || last === undefined || last.at < operation.requestedAt) return;
      const subject = `the server errors of ${kindOf(operation.request)} from ${last.place} (${normalizeMessage(last.message)})`;
      const remedy = "Fix it, or name the error in the program's option tolerate.";
      if (lacks.behind(operation) === undefined)
        found.push(failure(subject, 'because faulty code has logged this', remedy));
      else found.push(missed(subject, 'which followed something that is not simulated', remedy));
    }),
    onNote(node, observed) {
      const note = observed as LogNote | null;
      if (note?.kind !== 'log' || note.level !== 'error') return;
      const text = readableLine(note.text);
      const { message, place } = parseLoggedError(text);
      if (!isEngineError(message) || place === null || place.includes('node_modules')) return;
      if (isTolerated(text, programOf(view.state(node))?.invocation.tolerate ?? [])) return;
      last = { at: view.now, message, place };
    },
    onResult({ properties }) {
      if (properties.some(({ id }) => id === NO_SERVER_ERRORS)) for (const each of found) claim(each);
    },
  };
};
