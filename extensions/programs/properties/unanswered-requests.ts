import { findingsObserver } from '../../../sim/runs/results/observers.ts';
import { NOT_MADE } from '../../../sim/format/text/measure-name.ts';
import { groupBy } from '../../../sim/primitives/values/group-by.ts';
import type { Micros, ProcessTypes, RunObserver } from '../../../sim/index.ts';
import { programOf } from '../runtime/program-states.ts';
import { formatTarget, isFetch } from '../runtime/requests/requests.ts';
import { isMeantToWait } from './declared-waits.ts';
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
    const open = new Map<string, { readonly body: { readonly url: string }; readonly at: Micros }>();
    /** The requests whose client had a connection that its server had lost. */
    const stale = new Set<string>();
    return {
      parts: [time],
      onRequest(node, id, body, origin, sentAt) {
        if (origin >= 0 || !isFetch(body) || isMeantToWait(view, body)) return;
        open.set(`${node} ${id}`, { body, at: sentAt });
        const client =
          time.hasFault && time.holdsSince(sentAt, node) ? programOf(view.state(node)) : undefined;
        if (client !== undefined && halfOpenConnections(view, client).length > 0) stale.add(`${node} ${id}`);
      },
      onRespond(node, id, response, origin) {
        const key = `${node} ${id}`;
        const request = origin < 0 ? open.get(key) : undefined;
        if (request === undefined) return;
        open.delete(key);
        // The client has reused a connection that a fault had broken, which is no failure of the server.
        const isStale = stale.delete(key);
        const kind = responseKind(response);
        if (kind === NOT_MADE || !time.holdsSince(request.at, node)) return;
        if ('status' in Object(response)) answered += 1;
        else if (!isStale)
          failed.push({
            target: formatTarget(request.body) ?? '',
            sentAt: request.at,
            isRefused: kind === 'ECONNREFUSED',
            cause: failed.at(-1)?.cause ?? waitsIn(view)[0],
          });
      },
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
        return [{ kind: 'unanswered', subjects: [], text, times, atMicros }];
      },
    };
  });
}
