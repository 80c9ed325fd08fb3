import { SECOND } from '../../../sim/index.ts';
import type { ProcessTypes, RunObserver } from '../../../sim/index.ts';
import { FaultAftermath } from './ready-made/fault-aftermath.ts';
import { NO_SERVER_ERRORS } from './responses.ts';
import { serverStatusOf, trackOperations } from './ready-made/operations.ts';

/** A request that has waited this long during a fault has probably met a timeout. */
const MIN_TIMEOUT = SECOND;

/**
 * Finds a server error that may only coincide with the faults, because nothing was seen to fail on its request's way.
 * The runner then repeats the run without faults, where such an error is a violation. A wrong suspicion costs only that run.
 */
export function coincidentErrors(): RunObserver<ProcessTypes> {
  let isFound = false;
  return {
    watches: [
      (view) => {
        const faults = new FaultAftermath(view);
        let hasFault = false;
        return {
          parts: [faults],
          onFault: () => void (hasFault = true),
          ...trackOperations(view, (operation) => () => {
            const status = serverStatusOf(operation) ?? 0;
            const { requestedAt } = operation;
            if (status < 500 || !hasFault || isFound || faults.hasSeenFailure(operation)) return;
            isFound = view.now - requestedAt < MIN_TIMEOUT || faults.endFor(operation) < requestedAt;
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
