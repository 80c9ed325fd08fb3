import { missed, suspected } from '../../../../sim/checks/property/claim.ts';
import type { Suspicion } from '../../../../sim/checks/property/claim.ts';
import type { Claim, Monitor, ProcessTypes, WorldView } from '../../../../sim/index.ts';
import { isFetch, methodOf } from '../../runtime/requests/requests.ts';
import { ANSWERS_IN_THE_END, isAbandoned, isServed } from '../responses.ts';
import { failedLoginOf, hasSucceeded, kindOf, serverStatusOf, trackOperations } from './operations.ts';
import type { Operation } from './operations.ts';

/** Whether a request has got what it asked for, by the system's option `isServed` if it has one. */
export function isGranted(operation: Operation, stated?: (response: unknown) => unknown): boolean {
  if (stated !== undefined)
    return isServed(operation.response) === true && stated(operation.response) !== false;
  return hasSucceeded(operation) && (serverStatusOf(operation) ?? 0) < 400;
}

/**
 * Follows the writes that a fault may have kept from taking effect, or whose response it may have lost. A correct service then
 * refuses the requests that need them. Every call counts as a write.
 */
export class LostWrites implements Monitor<ProcessTypes> {
  readonly parts: readonly Monitor<ProcessTypes>[];
  private readonly lost = new Set<Operation>();

  constructor(
    view: WorldView<ProcessTypes>,
    hasFault: () => boolean,
    stated?: (response: unknown) => unknown,
  ) {
    this.parts = [
      trackOperations(view, (operation) => {
        if (!isWrite(operation.request)) return null;
        this.lost.add(operation);
        return () => {
          const { response } = operation;
          const isLost = isServed(response) === null ? isAbandoned(response) : !isGranted(operation, stated);
          // Otherwise, the writes of two routes would explain each other's refused login.
          if (!isLost || !hasFault() || hasRefusedLogin(operation)) this.lost.delete(operation);
        };
      }),
    ];
  }

  /** Whether such a write of another kind was sent before this refusal. */
  mayExplain({ request, responseEvent }: Operation): boolean {
    const kind = kindOf(request);
    return this.lost
      .values()
      .some((each) => each.requestEvent < responseEvent && kindOf(each.request) !== kind);
  }
}

/** Whether a server has refused the login before a request, with a status below 500. */
export function hasRefusedLogin(operation: Operation): boolean {
  return (failedLoginOf(operation) ?? Infinity) < 500;
}

function isWrite(request: unknown): boolean {
  if (!isFetch(request)) return true;
  return request.expectedStatus === undefined && !/^(?:GET|HEAD)$/i.test(methodOf(request));
}

/** The subject that a run meets by granting a kind of request after a fault. */
export function recoveryOf(kind: string): string {
  return `the recovery of ${kind}`;
}

/** The gap that replaces the suspicion of a lasting refusal, if a lost write may explain that. */
export function refusedAfterLostWrite(kind: string, suspicion: Suspicion): Claim {
  const claim = missed(
    recoveryOf(kind),
    'because its refusals may be due to a write that a fault has interrupted',
    'To decide it, run more seeds, or repeat that write after the last fault.',
  );
  return suspected(claim, ANSWERS_IN_THE_END, suspicion);
}
