import type { Micros, ProcessTypes, RunObserver } from '../../sim/index.ts';
import { responseKind } from './responses.ts';
import { NOT_MADE } from '../../sim/format/text/measure-name.ts';
import { isFetch, formatTarget } from '../runtime/requests/requests.ts';
import { isServiceFault } from '../services/service-faults.ts';
import { waitsIn } from './waits.ts';

/**
 * Counts the requests of the plan that no fault can have hindered and that had no answer all the same: those before the first fault, and
 * those after the last. A service that a fault has broken for good violates nothing, and is tested no more.
 */
export function unansweredRequests(): RunObserver<ProcessTypes> {
  let requestCount = 0;
  /** By what was asked for, how often there was no answer. */
  const unanswered = new Map<string, number>();
  /** What the programs waited for, when one of these requests first showed a cause. */
  let cause: string | undefined;
  return {
    watches: [
      (view) => {
        const open = new Map<string, { readonly body: unknown; readonly at: Micros }>();
        let hasFault = false;
        return {
          onFault(_fault, ended) {
            if (!ended) hasFault = true;
          },
          onNote(_node, note) {
            if (isServiceFault(note)) hasFault = true;
          },
          onRequest(node, id, body, origin, sentAt) {
            if (origin < 0 && isFetch(body)) open.set(`${node} ${id}`, { body, at: sentAt });
          },
          onRespond(node, id, response, origin) {
            const key = `${node} ${id}`;
            const request = origin < 0 ? open.get(key) : undefined;
            if (request === undefined) return;
            open.delete(key);
            const kind = responseKind(response);
            if (kind === NOT_MADE || (hasFault && request.at < view.recoveryFrom)) return;
            requestCount += 1;
            if (typeof response === 'object' && response !== null && 'status' in response) return;
            cause ??= waitsIn(view)[0];
            const what = formatTarget(request.body) ?? '';
            unanswered.set(what, (unanswered.get(what) ?? 0) + 1);
          },
        };
      },
    ],
    findings() {
      const [most] = [...unanswered].sort(([, a], [, b]) => b - a);
      if (most === undefined) return {};
      const times = [...unanswered.values()].reduce((sum, each) => sum + each, 0);
      const of = `${times} of ${requestCount} request${requestCount === 1 ? '' : 's'}`;
      const waiting = cause === undefined ? '' : `; waiting for ${cause}`;
      const text = `${of} got no response while no fault was active, most often ${most[0]}${waiting}`;
      return { findings: [{ kind: 'unanswered', subjects: [], text, times }] };
    },
  };
}
