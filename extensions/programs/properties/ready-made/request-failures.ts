import { failure, suspected } from '../../../../sim/checks/property/claim.ts';
import type { Claim, ProcessTypes, ViolationDetail, WorldView } from '../../../../sim/index.ts';
import { normalizeMessage } from '../../../../sim/checks/property/signature.ts';
import type { HttpResponse } from '../../runtime/requests/request-types.ts';
import { ANSWERS_IN_THE_END, responseKind } from '../responses.ts';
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

/** Names the way in which a request has failed, without what varies between runs. */
export function failureName({ response }: Operation): string {
  const [message] = (Object(response) as HttpResponse).error?.split('\n', 1) ?? [];
  return message === undefined ? responseKind(response) : normalizeMessage(message);
}

/**
 * Suspects the outage of a kind that has never succeeded in this run, given its first and its last final request. It may be refused for its
 * arguments, or for a write that was lost.
 */
export function earlyOutage({ requestedAt: since }: Operation, last: Operation): Claim {
  const group = kindOf(last.request);
  const reason = `which lasted from before its first success to the end of the run (${formatOperation(last)})`;
  return suspected(failure(`the outage of ${group} after a fault`, reason), ANSWERS_IN_THE_END, {
    kind: 'without-faults',
    series: [{ group, refusal: failureName(last), since }],
    cause: causeAt(last),
  });
}
