import { NOT_MADE } from '../../../sim/format/text/measure-name.ts';
import type { Micros, ProcessTypes, RunObserver } from '../../../sim/index.ts';
import { isBlackholeNote } from '../os/tcp/blackhole.ts';
import { programOf } from '../runtime/program-states.ts';
import { formatTarget, isFetch } from '../runtime/requests/requests.ts';
import { isServiceFault } from '../services/service-faults.ts';
import { isMeantToWait } from './declared-waits.ts';
import { responseKind } from './responses.ts';
import { halfOpenConnections } from './running-nodes.ts';
import { waitsIn } from './waits.ts';

/** The time within which a server may refuse requests because it is still starting. */
const MAX_START: Micros = 10_000_000;

/**
 * Counts the workload requests that got no response although they were sent before the first fault or after
 * the last. A service that a fault has broken permanently may violate no property, but is no longer being
 * tested.
 */
export function unansweredRequests(): RunObserver<ProcessTypes> {
  let requestCount = 0;
  /** The number of requests without a response, by request target. */
  const unanswered = new Map<string, number>();
  /**
   * What a program was found to be waiting for, such as a database lock, when the first of the unanswered
   * requests failed.
   */
  let cause: string | undefined;
  return {
    watches: [
      (view) => {
        const open = new Map<string, { readonly body: { readonly url: string }; readonly at: Micros }>();
        /** The requests whose client had a connection that its server had lost. */
        const stale = new Set<string>();
        let hasFault = false;
        /** A silent connection is a fault that never ends. */
        let hasBlackhole = false;
        /** An acceptance phase can inject faults after the start of the recovery. */
        let calmFrom = view.recoveryFrom;
        /** By server: its refused requests, until it first responds. Those have only preceded its start. */
        const early = new Map<string, string[] | 'started'>();
        const count = (target: string): void => {
          requestCount += 1;
          unanswered.set(target, (unanswered.get(target) ?? 0) + 1);
        };
        return {
          onEnd() {
            for (const targets of early.values()) if (targets !== 'started') targets.forEach(count);
          },
          onFault(_fault, ended) {
            if (!ended) hasFault = true;
            if (!ended && view.now >= view.recoveryFrom) calmFrom = Infinity;
          },
          onNote(_node, note) {
            if (isServiceFault(note)) hasFault = true;
            if (isBlackholeNote(note)) hasBlackhole = true;
          },
          onRequest(node, id, body, origin, sentAt) {
            if (origin >= 0 || !isFetch(body) || isMeantToWait(view, body)) return;
            open.set(`${node} ${id}`, { body, at: sentAt });
            const client = hasFault && sentAt >= calmFrom ? programOf(view.state(node)) : undefined;
            if (client !== undefined && halfOpenConnections(view, client).length > 0)
              stale.add(`${node} ${id}`);
          },
          onRespond(node, id, response, origin) {
            const key = `${node} ${id}`;
            const request = origin < 0 ? open.get(key) : undefined;
            if (request === undefined) return;
            open.delete(key);
            const kind = responseKind(response);
            const server = request.body.url.split('/', 3).join('/');
            const hasStatus = 'status' in Object(response);
            if (hasStatus) early.set(server, 'started');
            if (kind === NOT_MADE || hasBlackhole || (hasFault && request.at < calmFrom)) return;
            // The client has reused a connection that a fault had broken, which is no failure of the server.
            if (hasFault && !hasStatus && stale.delete(key)) return;
            if (hasStatus) {
              requestCount += 1;
              return;
            }
            cause ??= waitsIn(view)[0];
            const target = formatTarget(request.body) ?? '';
            const refused = early.get(server) ?? [];
            if (kind !== 'ECONNREFUSED' || refused === 'started' || request.at > MAX_START) count(target);
            else {
              refused.push(target);
              early.set(server, refused);
            }
          },
        };
      },
    ],
    findings() {
      const [mostFrequent] = [...unanswered].sort(([, a], [, b]) => b - a);
      if (mostFrequent === undefined) return {};
      const times = [...unanswered.values()].reduce((sum, each) => sum + each, 0);
      const of = `${times} of ${requestCount} request${requestCount === 1 ? '' : 's'}`;
      const waiting = cause === undefined ? '' : `; waiting for ${cause}`;
      const text = `${of} got no response while no fault was active, most often ${mostFrequent[0]}${waiting}`;
      return { findings: [{ kind: 'unanswered', subjects: [], text, times }] };
    },
  };
}
