import { MILLISECOND, SECOND, formatDuration } from '../../../../sim/index.ts';
import type { ObligationResult } from '../../../../sim/index.ts';
import { doubt, warning } from '../../../../sim/checks/property/obligations.ts';
import type { Audit } from '../../../../sim/runs/results/audit.ts';
import type { AuditedRun } from '../../../../sim/system/audit/audited-run.ts';
import type { HttpResponse } from '../../runtime/requests/request-types.ts';
import { isFetch } from '../../runtime/requests/requests.ts';
import { isEngineError } from '../../runtime/tolerated-errors.ts';
import { UndisturbedTime } from '../undisturbed-time.ts';
import { ProgramFaultPeriods } from '../program-fault-periods.ts';
import { formatOperation, kindOf, trackOperations } from '../ready-made/operations.ts';
import type { Operation } from '../ready-made/operations.ts';
import { ANSWERS_IN_THE_END, isServed } from '../responses.ts';
import { DENIALS, MIN_LASTING, TOO_MANY_REQUESTS, lastingRefusals } from './lasting-refusals.ts';
import type { Completed } from './lasting-refusals.ts';

/** Compares the responses of a run with what the definition says about them: expected statuses, `isServed` and timeouts. */
export function responseAudit(run: AuditedRun): Audit {
  const completed: Completed[] = [];
  return {
    watches: [
      (view) => {
        const periods = new ProgramFaultPeriods(view);
        const undisturbed = new UndisturbedTime(view);
        const responses = trackOperations(view, (operation) => () => {
          const { status } = Object(operation.response) as HttpResponse;
          if (isServed(operation.response) === null) return;
          const faultsEndAt = periods.endOfFaultsBefore(view.now);
          completed.push({ ...operation, status, precedesFaults: !undisturbed.hasFault, faultsEndAt });
        });
        return { parts: [periods, undisturbed, responses] };
      },
    ],
    results({ properties }) {
      const awaitsRecovery = properties.some(({ id }) => id === ANSWERS_IN_THE_END);
      return [
        ...unexpectedSuccesses(completed, run),
        ...(awaitsRecovery ? byKind(completed).flatMap((alike) => lastingChanges(alike, run)) : []),
        ...(run.definition.defaultProperties === false ? [] : faultyCalls(completed)),
        ...quickErrors(completed, run),
        ...implausibleTimeouts(run),
      ];
    },
  };
}

function byKind(completed: readonly Completed[]): readonly (readonly Completed[])[] {
  return [...Map.groupBy(completed, ({ request }) => kindOf(request)).values()];
}

function expectedStatusOf({ request }: Operation): number | undefined {
  return isFetch(request) ? request.expectedStatus : undefined;
}

/** A request that is meant to be rejected has succeeded. That is a doubt if it is meant to be denied. */
function unexpectedSuccesses(
  completed: readonly Completed[],
  { input }: AuditedRun,
): readonly ObligationResult[] {
  const found = completed.flatMap((each): [string, ObligationResult][] => {
    const expected = expectedStatusOf(each);
    if (expected === undefined || expected === TOO_MANY_REQUESTS || (each.status ?? Infinity) >= 300)
      return [];
    const id = `${kindOf(each.request)} (expecting ${expected})`;
    const remedy = 'expectedStatus fails no run. To require a status, check the responses with always(…).';
    const unmet = { id, isMet: false, remedy };
    return DENIALS.includes(expected)
      ? [[id, { ...unmet, reason: `because it got ${each.status} with seed ${input.seed}` }]]
      : [[id, { ...unmet, reason: `got ${each.status}`, isWarning: true }]];
  });
  return [...new Map(found).values()];
}

/** `answersInTheEnd` accepts every status below 500, even one that has replaced a success for good after a fault. */
function lastingChanges(
  alike: readonly Completed[],
  { definition, input }: AuditedRun,
): readonly ObligationResult[] {
  const plain = alike.filter(
    (each) => expectedStatusOf(each) === undefined && isServed(each.response) === true,
  );
  const final = plain.slice(-MIN_LASTING);
  const last = final.at(-1);
  if (last === undefined) return [];
  const kind = kindOf(last.request);
  const { isServed: isServedAsStated } = definition;
  const isUnserved = ({ response }: Completed): boolean => isServedAsStated?.(response) === false;
  if (final.length === MIN_LASTING && final.every(isUnserved) && !plain.every(isUnserved)) {
    const reason = `because its last responses with seed ${input.seed} are not served according to isServed: ${formatOperation(last)}`;
    return [{ id: kind, isMet: false, reason, property: ANSWERS_IN_THE_END }];
  }
  // The option `isServed` has declared which statuses are successes.
  return isServedAsStated === undefined ? lastingRefusals(plain, input.seed) : [];
}

/** A function may reject a call on purpose, as a server does with a 4xx status. An error of the language is like a 500. */
function faultyCalls(completed: readonly Completed[]): readonly ObligationResult[] {
  const faulty = completed.filter(
    ({ request, response, precedesFaults }) =>
      precedesFaults && !isFetch(request) && isEngineError((Object(response) as HttpResponse).error ?? ''),
  );
  const remedy = 'If the call is meant to fail, catch the error in its function, and return a result.';
  return byKind(faulty).flatMap(([first]) =>
    first === undefined
      ? []
      : {
          id: kindOf(first.request),
          isMet: false,
          reason: `because without any fault, ${formatOperation(first)}`,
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
