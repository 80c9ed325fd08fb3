import { findingsObserver } from '../../../sim/runs/results/observers.ts';
import { NOT_MADE } from '../../../sim/format/text/measure-name.ts';
import { groupBy } from '../../../sim/primitives/values/group-by.ts';
import type { Micros, ProcessTypes, RunObserver } from '../../../sim/index.ts';
import { programOf } from '../runtime/program-states.ts';
import { isFetch } from '../runtime/requests/requests.ts';
import { isMeantToWait } from './declared-waits.ts';
import { kindOf, trackOperations } from './ready-made/operations.ts';
import { responseKind } from './responses.ts';
import { halfOpenConnections } from './running-nodes.ts';
import { UndisturbedTime } from './undisturbed-time.ts';
import { waitsIn } from './waits.ts';

/** A request that has got no response while no fault was active. */
interface UnansweredRequest {
  readonly target: string;
  readonly sentAt: Micros;
  readonly isRefused: boolean;
  /** What a program was waiting for when it failed, such as a database lock. */
  readonly cause: string | undefined;
}

/**
 * Counts the workload requests that got no response although the run was undisturbed. A service that a fault has broken
 * permanently may violate no property, but is no longer being tested.
 */
export function unansweredRequests(): RunObserver<ProcessTypes> {
  let answered = 0;
  const failed: UnansweredRequest[] = [];
  return findingsObserver((view) => {
    const time = new UndisturbedTime(view);
    return {
      parts: [time],
      ...trackOperations(view, (operation) => {
        const { node, request, requestedAt: sentAt } = operation;
        if (!isFetch(request) || isMeantToWait(view, request)) return null;
        const client =
          time.hasFault && time.holdsSince(sentAt, node) ? programOf(view.state(node)) : undefined;
        // The client may reuse a connection that a fault had broken, which is no failure of the server.
        const isStale = client !== undefined && halfOpenConnections(view, client).length > 0;
        return () => {
          const kind = responseKind(operation.response);
          if (kind === NOT_MADE || !time.holdsSince(sentAt, node)) return;
          if ('status' in Object(operation.response)) answered += 1;
          else if (!isStale) {
            const cause = failed.at(-1)?.cause ?? waitsIn(view)[0];
            failed.push({ target: kindOf(request), sentAt, isRefused: kind === 'ECONNREFUSED', cause });
          }
        };
      }),
      found() {
        const all = failed.filter(({ sentAt, isRefused }) => !isRefused || !time.precedesStart(sentAt));
        const [mostFrequent] = groupBy(all, ({ target }) => target).toSorted((a, b) => b.length - a.length);
        if (mostFrequent === undefined) return [];
        const [{ target, sentAt: atMicros }] = mostFrequent;
        const times = all.length;
        const of = `${times} of ${answered + times} request${answered + times === 1 ? '' : 's'}`;
        const cause = all.at(-1)?.cause;
        const waiting = cause === undefined ? '' : `; waiting for ${cause}`;
        const text = `${of} got no response while no fault was active, most often ${target}${waiting}`;
        return [{ kind: 'unanswered', text, times, atMicros }];
      },
    };
  });
}
