import type { PropertyWithWorkload } from '../../../sim/index.ts';
import type { HttpResponse } from '../../runtime/requests/request-types.ts';
import { isServiceFault } from '../../services/service-faults.ts';
import { eventsOf, formatOperation, trackOperations } from './operations.ts';

const ID = 'no-server-errors';

/**
 * Declares that no request gets a status of 500 or more before the first fault. A server may respond with 503
 * until it is ready.
 *
 * ```ts
 * properties: [noServerErrors()],
 * ```
 */
export function noServerErrors(): PropertyWithWorkload {
  return {
    name: ID,
    properties: [
      {
        id: ID,
        sentence: 'No request gets a server error while there has been no fault.',
        requirements: [],
        kind: 'always',
      },
    ],
    monitor(view, report) {
      let hasFault = false;
      let isReady = false;
      return {
        onFault() {
          hasFault = true;
        },
        onNote(_node, note) {
          hasFault ||= isServiceFault(note);
        },
        ...trackOperations(view, (operation) => () => {
          const { status } = Object(operation.response) as HttpResponse;
          if (status === undefined) return;
          isReady ||= status < 500;
          const isExcused = hasFault || (status === 503 && !isReady);
          if (isExcused) report.nothingToCheck?.(ID);
          else report.exercise(ID);
          if (isExcused || status < 500) return;
          report.violate(ID, {
            node: operation.node,
            message: 'A request gets a server error without any fault.',
            expected: 'a status below 500',
            seen: formatOperation(operation),
            evidence: eventsOf(operation),
          });
        }),
      };
    },
  };
}
