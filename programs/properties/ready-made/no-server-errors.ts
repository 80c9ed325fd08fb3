import type { PropertyWithWorkload } from '../../../sim/index.ts';
import type { HttpResponse } from '../../runtime/requests/request-types.ts';
import { isServiceFault } from '../../services/service-faults.ts';
import { eventsOf, formatOperation, trackOperations } from './operations.ts';
import type { Operation } from './operations.ts';
import { defineExcuse } from '../../../sim/index.ts';

const ID = 'no-server-errors';

/** The property promises nothing once a fault has been injected. */
export const AFTER_A_FAULT = defineExcuse({ effect: 'exempt', cause: 'after a fault' });

/** A server may respond with 503 until its first other response. */
export const NOT_READY = defineExcuse({ effect: 'exempt', cause: 'before the server was ready' });

/** A server that has responded only with 503 may be slow to start, or broken. */
export const NEVER_READY = defineExcuse({
  effect: 'undecided',
  cause: 'because the server never became ready',
  remedy: 'To decide it, give the run a longer `--duration`.',
});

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
      let firstRefusal: Operation | undefined;
      return {
        onEnd() {
          if (!isReady && firstRefusal !== undefined)
            report.excuse?.(ID, NEVER_READY, formatOperation(firstRefusal));
        },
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
          if (status < 500) return;
          if (isExcused && !hasFault) firstRefusal ??= operation;
          if (isExcused) return report.excuse?.(ID, hasFault ? AFTER_A_FAULT : NOT_READY);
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
