import { SECOND } from '../../../sim/index.ts';
import type { Micros, ProcessTypes, RunObserver } from '../../../sim/index.ts';
import type { UnreachedNote } from '../os/tcp/failures.ts';
import { isSegment } from '../os/tcp/segment.ts';
import type { HttpResponse } from '../runtime/requests/request-types.ts';
import { isServiceFault } from '../services/service-faults.ts';
import { ProgramFaultPeriods } from './program-fault-periods.ts';
import { NO_SERVER_ERRORS } from './ready-made/no-server-errors.ts';
import { trackOperations } from './ready-made/operations.ts';

/** A request that has waited this long during a fault has probably met a timeout. */
const MIN_TIMEOUT = SECOND;

/**
 * Finds a server error that may only coincide with the faults, because nothing was seen to fail while its request was open.
 * The runner then repeats the run without faults, where such an error is a violation. A wrong suspicion costs only that run.
 */
export function coincidentErrors(): RunObserver<ProcessTypes> {
  let isFound = false;
  return {
    watches: [
      (view) => {
        const periods = new ProgramFaultPeriods(view);
        let hasFault = false;
        /** When a connection, or a call of a mock, has last failed. */
        let failedAt: Micros = -Infinity;
        return {
          parts: [periods],
          onFault: () => void (hasFault = true),
          onNote(_node, note) {
            if (isServiceFault(note) || (note as UnreachedNote | null)?.kind === 'unreached')
              failedAt = view.now;
          },
          onDeliver(_from, _to, payload) {
            if (isSegment(payload) && payload.kind === 'rst') failedAt = view.now;
          },
          ...trackOperations(view, (operation) => () => {
            const { status = 0 } = Object(operation.response) as HttpResponse;
            const { requestedAt } = operation;
            if (status < 500 || !hasFault || failedAt >= requestedAt) return;
            isFound ||=
              view.now - requestedAt < MIN_TIMEOUT || periods.endOfFaultsBefore(view.now) < requestedAt;
          }),
        };
      },
    ],
    findings: ({ violation, properties }) =>
      isFound && violation === null && properties.some(({ id }) => id === NO_SERVER_ERRORS)
        ? { suspectedFaults: { kind: 'all' } }
        : {},
  };
}
