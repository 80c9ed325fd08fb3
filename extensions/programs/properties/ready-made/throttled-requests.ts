import { defineExcuse } from '../../../../sim/index.ts';
import type { ProcessTypes, Reporter, WorldView } from '../../../../sim/index.ts';
import type { HttpResponse } from '../../runtime/requests/request-types.ts';
import { isFetch } from '../../runtime/requests/requests.ts';
import type { Outstanding } from '../recovery/recovery-wait.ts';
import { isBehindSilence } from '../silent-connections.ts';
import { formatOperation, hasSucceeded } from './operations.ts';
import type { Operation } from './operations.ts';

/** A limiter throttles only some of the requests that expect this status. */
export const TOO_MANY_REQUESTS = 429;

/** A limiter that has leaked its slots looks the same as a quota that lasts longer than the run. */
export const STILL_THROTTLED = defineExcuse({
  effect: 'undecided',
  cause: 'for a request that was still throttled at the end',
  remedy:
    'A limiter may have leaked its slots. If the request has only used up a quota, raise that quota, or give the request `expectedStatus: 429`.',
});

/**
 * Returns the wait for the requests whose final tries have only been throttled, or null if there are none. Unlike other
 * rejections, a status 429 says that a later try can succeed. `finalTries` has one list for each node and kind of request.
 */
export function throttledRequests(
  view: WorldView<ProcessTypes>,
  report: Reporter,
  finalTries: Iterable<readonly Operation[]>,
): Outstanding | null {
  // A run that cannot be prolonged would not see the end of an ordinary rate limit.
  if (view.latestEnd === undefined) return null;
  const throttled = [...finalTries]
    .map((tries) => tries.filter(hasSucceeded))
    .flatMap((answered) => (answered.every(isThrottled) ? answered.slice(0, 1) : []))
    .filter(({ node }) => !isBehindSilence(view, node));
  const [first] = throttled;
  if (first === undefined) return null;
  return {
    subject: first,
    isOverdue: false,
    excuse: STILL_THROTTLED,
    violation: () => ({
      node: first.node,
      message: 'A request is still throttled.',
      expected: `a status other than ${TOO_MANY_REQUESTS}`,
      seen: formatOperation(first),
    }),
    retry() {
      for (const { node, request } of throttled) report.probe?.(node, request);
    },
  };
}

/** Whether a request has got the status 429, without being meant to. */
export function isThrottled({ request, response }: Operation): boolean {
  const { status } = Object(response) as HttpResponse;
  return status === TOO_MANY_REQUESTS && isFetch(request) && request.expectedStatus !== status;
}
