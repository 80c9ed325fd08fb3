import type {
  Excuse,
  Micros,
  Monitor,
  ProcessTypes,
  PropertyWithWorkload,
  Reporter,
  WorldView,
} from '../../../../sim/index.ts';
import { FIX_OR_TOLERATE, FaultyCode } from '../faulty-code.ts';
import { NO_SERVER_ERRORS as ID } from '../responses.ts';
import { FaultAftermath } from './fault-aftermath.ts';
import {
  causeAt,
  eventsOf,
  failedLoginOf,
  formatOperation,
  kindOf,
  serverStatusOf,
  trackOperations,
} from './operations.ts';
import type { Operation } from './operations.ts';
import { defineExcuse } from '../../../../sim/index.ts';

// If no connection has failed meanwhile, `coincidentErrors` has the run repeated without faults.
/** A fault explains the errors during it and soon after it, and those of a route that is still recovering from it. */
export const AFTER_A_FAULT = defineExcuse({ effect: 'exempt', cause: 'after a fault' });

/** The property promises nothing after the first fault, but no fault is seen to cause this error. */
export const LONG_AFTER_FAULTS = defineExcuse({
  effect: 'undecided',
  cause: 'for a server error long after the last fault',
  remedy:
    'If it also occurs with `faults: []` for the system and its mocks, no fault has caused it. Otherwise, a fault has left the service damaged.',
});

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
 * until it is ready. A later one fails if faulty code has caused it, and leaves the property undecided if no fault explains it.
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
        sentence: 'No request gets a server error while there has been no fault, or from faulty code.',
        precondition: 'an HTTP response before the first fault',
        requirements: [],
        kind: 'always',
      },
    ],
    monitor: (view, report) => serverErrorMonitor(view, report),
  };
}

/** Returns the monitor of the property. `onUnexplained` is called for each server error that is not exempt. */
export function serverErrorMonitor(
  view: WorldView<ProcessTypes>,
  report: Pick<Reporter, 'exercise' | 'violate' | 'excuse' | 'nothingToCheck'>,
  onUnexplained: (operation: Operation) => void = () => {},
): Monitor<ProcessTypes> {
  const leaveUndecided = (excuse: Excuse, operation: Operation): void => {
    report.excuse?.(ID, excuse, formatOperation(operation));
    onUnexplained(operation);
  };
  const faults = new FaultAftermath(view);
  let isReady = false;
  let firstRefusal: Operation | undefined;
  const faultyCode = new FaultyCode(view);
  /** By route: when its last successful request was sent, and its late errors while it has not recovered. */
  const servedAt = new Map<string, Micros>();
  const unrecovered = new Map<string, Operation[]>();
  const checkAfterFault = (operation: Operation, status: number): void => {
    const route = kindOf(operation.request);
    const earlier = unrecovered.get(route) ?? [];
    report.nothingToCheck?.(ID);
    const error = faultyCode.behind(operation, status);
    if (error !== undefined)
      report.violate(ID, {
        node: operation.node,
        message: 'A request gets a server error from faulty code.',
        cause: `It comes from ${error}.`,
        expected: 'no error of the language, even after a fault',
        seen: formatOperation(operation),
        evidence: eventsOf(operation),
        remedy: FIX_OR_TOLERATE,
      });
    else if (status < 500) {
      servedAt.set(route, operation.requestedAt);
      while (earlier.pop() !== undefined) report.excuse?.(ID, AFTER_A_FAULT);
    } else if (faults.explains(operation)) report.excuse?.(ID, AFTER_A_FAULT);
    else if ((servedAt.get(route) ?? -Infinity) >= faults.endFor(operation))
      leaveUndecided(LONG_AFTER_FAULTS, operation);
    else {
      earlier.push(operation);
      unrecovered.set(route, earlier);
    }
  };
  return {
    parts: [faults, faultyCode],
    onEnd() {
      if (!isReady && firstRefusal !== undefined) leaveUndecided(NEVER_READY, firstRefusal);
      for (const operation of [...unrecovered.values()].flat()) leaveUndecided(LONG_AFTER_FAULTS, operation);
    },
    ...trackOperations(view, (operation) => () => {
      const status = serverStatusOf(operation);
      if (status === undefined) return;
      isReady ||= status < 500;
      if (faults.hasBegun) return checkAfterFault(operation, status);
      if (status === 503 && !isReady) {
        firstRefusal ??= operation;
        report.nothingToCheck?.(ID);
        return report.excuse?.(ID, NOT_READY);
      }
      if (status < 500) return report.exercise(ID);
      onUnexplained(operation);
      report.exercise(ID);
      report.violate(ID, {
        node: operation.node,
        message: 'A request gets a server error without any fault.',
        cause: failedLoginOf(operation) === undefined ? causeAt(operation) : 'The request is a login.',
        expected: 'a status below 500',
        seen: formatOperation(operation),
        evidence: eventsOf(operation),
      });
    }),
  };
}
