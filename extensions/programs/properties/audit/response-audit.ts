import { MILLISECOND, SECOND, formatDuration } from '../../../../sim/index.ts';
import type { ObligationResult } from '../../../../sim/index.ts';
import { doubt, warning } from '../../../../sim/checks/property/obligations.ts';
import type { Audit } from '../../../../sim/runs/results/audit.ts';
import type { AuditedRun } from '../../../../sim/system/audit/audited-run.ts';
import { programOf } from '../../runtime/program-states.ts';
import type { HttpResponse } from '../../runtime/requests/request-types.ts';
import { isFetch } from '../../runtime/requests/requests.ts';
import { isEngineError } from '../../runtime/tolerated-errors.ts';
import { UndisturbedTime } from '../undisturbed-time.ts';
import { ProgramFaultPeriods } from '../program-fault-periods.ts';
import { formatOperation, kindOf, trackOperations } from '../ready-made/operations.ts';
import type { Operation } from '../ready-made/operations.ts';
import { ANSWERS_IN_THE_END, isServed } from '../responses.ts';
import {
  DENIALS,
  MIN_LASTING,
  TOO_MANY_REQUESTS,
  lastOutcomes,
  lastingRefusals,
} from './lasting-refusals.ts';
import type { Completed } from './lasting-refusals.ts';

const UNAUTHORIZED = 401;

/** A response, and whether its client may have added credentials to a request that expects 401. */
interface Audited extends Completed {
  readonly hasCredentials: boolean;
}

/** Compares the responses of a run with what the definition says about them: expected statuses, `isServed` and timeouts. */
export function responseAudit(run: AuditedRun): Audit {
  const completed: Audited[] = [];
  return {
    watches: [
      (view) => {
        const periods = new ProgramFaultPeriods(view);
        const undisturbed = new UndisturbedTime(view);
        const responses = trackOperations(view, (operation) => () => {
          const { status } = Object(operation.response) as HttpResponse;
          if (isServed(operation.response) === null) return;
          const faultsEndAt = periods.endOfFaultsBefore(view.now);
          const { node, request } = operation;
          const hasCredentials =
            isFetch(request) &&
            request.expectedStatus === UNAUTHORIZED &&
            programOf(view.state(node))?.httpSession?.mayAuthenticate(request) === true;
          completed.push({
            ...operation,
            status,
            precedesFaults: !undisturbed.hasFault,
            faultsEndAt,
            hasCredentials,
          });
        });
        return { parts: [periods, undisturbed, responses] };
      },
    ],
    results({ properties }) {
      const awaitsRecovery = properties.some(({ id }) => id === ANSWERS_IN_THE_END);
      return [
        ...unexpectedSuccesses(completed, run),
        ...(awaitsRecovery ? byKind(completed).flatMap((alike) => lastingChanges(alike, run)) : []),
        ...(run.definition.defaultProperties === false ? [] : faultyCalls(completed, run)),
        ...quickErrors(completed, run),
        ...implausibleTimeouts(run),
      ];
    },
    lastSeen() {
      const { isServed: isServedAsStated } = run.definition;
      const plain = completed.filter(isPlain);
      if (isServedAsStated === undefined) return lastOutcomes(plain);
      return new Map(
        plain.map((each) => [servedName(isServedAsStated(each.response) !== false, each), each.requestedAt]),
      );
    },
  };
}

function byKind(completed: readonly Completed[]): readonly (readonly Completed[])[] {
  return [...Map.groupBy(completed, ({ request }) => kindOf(request)).values()];
}

function expectedStatusOf({ request }: Operation): number | undefined {
  return isFetch(request) ? request.expectedStatus : undefined;
}

/** A request that is meant to be rejected has succeeded. That is a failure if it is meant to be denied. */
function unexpectedSuccesses(
  completed: readonly Audited[],
  { input }: AuditedRun,
): readonly ObligationResult[] {
  const found = completed.flatMap((each): [string, ObligationResult][] => {
    const expected = expectedStatusOf(each);
    if (expected === undefined || expected === TOO_MANY_REQUESTS || (each.status ?? Infinity) >= 300)
      return [];
    const id = `${kindOf(each.request)} (expecting ${expected})`;
    if (each.hasCredentials) {
      const reason = `because it got ${each.status} with the credentials that its client adds`;
      const advice = 'Send it from a client without a login, such as httpClient({ cookies: false }).';
      return [[`${id}, ${reason}`, doubt(id, reason, advice)]];
    }
    const remedy = 'To require a status other than 401 or 403, check the responses with always(…).';
    const unmet = { id, isMet: false };
    return DENIALS.includes(expected)
      ? [[id, { ...unmet, reason: `because it got ${each.status} with seed ${input.seed}`, isFailure: true }]]
      : [[id, { ...unmet, reason: `got ${each.status}`, remedy, isWarning: true }]];
  });
  return [...new Map(found).values()];
}

/** Whether a request is meant to succeed, and has got neither an error nor a status of 500 or more. */
function isPlain(each: Completed): boolean {
  return expectedStatusOf(each) === undefined && isServed(each.response) === true;
}

function servedName(wasServed: boolean, { request }: Operation): string {
  return `the ${wasServed ? 'successes' : 'refusals'} of ${kindOf(request)}`;
}

/** `answersInTheEnd` accepts every status below 500, even one that has replaced a success for good after a fault. */
function lastingChanges(
  alike: readonly Completed[],
  { definition, input }: AuditedRun,
): readonly ObligationResult[] {
  const plain = alike.filter(isPlain);
  const final = plain.slice(-MIN_LASTING);
  const last = final.at(-1);
  if (last === undefined) return [];
  const { isServed: isServedAsStated } = definition;
  const isUnserved = ({ response }: Completed): boolean => isServedAsStated?.(response) === false;
  if (final.length === MIN_LASTING && final.every(isUnserved) && !plain.every(isUnserved)) {
    const reason = `which were not served according to isServed to the end of the run with seed ${input.seed}`;
    const { requestedAt: since } = plain[plain.findLastIndex((each) => !isUnserved(each)) + 1] ?? last;
    const suspicion = { kind: 'without-faults', contrary: servedName(true, last), since } as const;
    const remedy = `The last one: ${formatOperation(last)}`;
    return [
      { id: servedName(false, last), isMet: false, reason, remedy, property: ANSWERS_IN_THE_END, suspicion },
    ];
  }
  // The option `isServed` has declared which statuses are successes.
  return isServedAsStated === undefined ? lastingRefusals(plain, input.seed) : [];
}

/** A function may reject a call on purpose, as a server does with a 4xx status. An error of the language is like a 500. */
function faultyCalls(completed: readonly Completed[], { input }: AuditedRun): readonly ObligationResult[] {
  const faulty = completed.filter(
    ({ request, response, precedesFaults }) =>
      precedesFaults && !isFetch(request) && isEngineError((Object(response) as HttpResponse).error ?? ''),
  );
  const remedy = 'If the call is meant to fail, catch the error in its function, and return a result.';
  return byKind(faulty).flatMap(([first]) =>
    first === undefined
      ? []
      : {
          id: `the faulty code in ${kindOf(first.request)}`,
          isMet: false,
          isFailure: true,
          reason: `because with seed ${input.seed} and without any fault, ${formatOperation(first)}`,
          remedy,
        },
  );
}

/** An error meets an objective on latency as well as a success does. */
function quickErrors(
  completed: readonly Completed[],
  { definition, input }: AuditedRun,
): readonly ObligationResult[] {
  const { served, p50, p95, p99 } = input.objectives ?? {};
  if (served !== undefined || (p50 ?? p95 ?? p99) === undefined) return [];
  const unserved = completed.filter(({ response }) => (definition.isServed ?? isServed)(response) === false);
  if (2 * unserved.length <= completed.length) return [];
  const reason = 'which was met mostly by requests that were not served';
  return [doubt('the objective on latency', reason, 'Set the objective served too.')];
}

/** From this number of milliseconds on, a timeout outlasts most runs, and is probably a multiple of `SECOND`. */
const IMPLAUSIBLE_TIMEOUT = SECOND / 2;

function implausibleTimeouts({ system }: AuditedRun): readonly ObligationResult[] {
  const requests = Object.values(system.requests).flat().filter(isFetch);
  return requests.flatMap((request) => {
    const { timeout } = request;
    if (typeof timeout !== 'number' || timeout < IMPLAUSIBLE_TIMEOUT || timeout % MILLISECOND !== 0)
      return [];
    const remedy = `A number counts milliseconds. Did you mean '${formatDuration(timeout)}'?`;
    return [
      warning(`the timeout of ${kindOf(request)}`, `is ${formatDuration(timeout * MILLISECOND)}`, remedy),
    ];
  });
}
