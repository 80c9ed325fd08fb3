import { failure, suspected } from '../../../../sim/checks/property/claim.ts';
import type { Claim, ProcessTypes, ViolationDetail, WorldView } from '../../../../sim/index.ts';
import type { HttpResponse } from '../../runtime/requests/request-types.ts';
import { isFetch } from '../../runtime/requests/requests.ts';
import { isEngineError } from '../../runtime/tolerated-errors.ts';
import { ANSWERS_IN_THE_END, responseKind, serviceOf } from '../responses.ts';
import { hasRefusedLogin, refusedAfterLostWrite } from './lost-writes.ts';
import type { LostWrites } from './lost-writes.ts';
import { causeAt, eventsOf, formatOperation, kindOf, timeoutHint } from './operations.ts';
import type { Operation } from './operations.ts';

/** Describes a violation of `answersInTheEnd` at the operation `failed`. The `others` are further evidence. */
export function violationOf(
  view: WorldView<ProcessTypes>,
  message: string,
  expected: string,
  failed: Operation,
  ...others: readonly Operation[]
): ViolationDetail {
  const remedy = timeoutHint(view, failed);
  return {
    node: failed.node,
    message,
    cause: causeAt(failed),
    expected,
    seen: formatOperation(failed),
    evidence: eventsOf(...others, failed),
    ...(remedy !== null && { remedy }),
  };
}

/**
 * Suspects the outage of a kind that has never succeeded in this run, given its first and its last final request. It may be
 * refused for its arguments, which the same seed without faults shows.
 */
export function earlyOutage({ requestedAt: since }: Operation, last: Operation, lost: LostWrites): Claim {
  const kind = kindOf(last.request);
  const reason = `which lasted from before its first success to the end of the run (${formatOperation(last)})`;
  const suspicion = {
    kind: 'without-faults',
    contrary: serviceOf(kind),
    since,
    cause: causeAt(last),
  } as const;
  if (isRejection(last) && lost.mayExplain(last)) return refusedAfterLostWrite(kind, suspicion);
  return suspected(failure(`the outage of ${kind} after a fault`, reason), ANSWERS_IN_THE_END, suspicion);
}

/** Matches the errors without a code with which libraries report a timeout or a broken connection. */
const UNREACHABLE = /timed? ?out|connection|fetch failed|socket hang up/i;

/** Whether a function, or the login before a request, has refused on purpose. */
function isRejection(operation: Operation): boolean {
  const { request, response } = operation;
  if (isFetch(request)) return hasRefusedLogin(operation);
  const [message = ''] = ((Object(response) as HttpResponse).error ?? '').split('\n', 1);
  if (isEngineError(message) || UNREACHABLE.test(message)) return false;
  return ['false', 'an error', 'ENOENT'].includes(responseKind(response));
}
