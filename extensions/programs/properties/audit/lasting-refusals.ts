import { secondsOf } from '../../../../platform/programs/control-run.ts';
import { failure, suspected } from '../../../../sim/checks/property/claim.ts';
import type { RefusalSeries } from '../../../../sim/checks/property/claim.ts';
import { NOT_MADE } from '../../../../sim/format/text/measure-name.ts';
import type { Exchange } from '../../../../sim/runs/results/system-run.ts';
import type { Audit } from '../../../../sim/system/audit/audited-run.ts';
import { UNIQUE, fieldsNeededBy } from '../../runtime/requests/earlier-responses.ts';
import { isFetch, methodOf } from '../../runtime/requests/requests.ts';
import { unlessLacking } from '../caught-refusals.ts';
import { declaredWaits } from '../declared-waits.ts';
import { ProgramFaultPeriods } from '../program-fault-periods.ts';
import { hasSucceeded, kindOf, serverStatusOf, trackOperations } from '../ready-made/operations.ts';
import type { Operation } from '../ready-made/operations.ts';
import { failureName } from '../ready-made/request-failures.ts';
import { isThrottled } from '../ready-made/throttled-requests.ts';
import { ANSWERS_IN_THE_END, responseKind } from '../responses.ts';
import { UndisturbedTime } from '../undisturbed-time.ts';

/** The number of equal refusals at the end of a run that make them lasting. */
const MIN_LASTING = 3;

/** The kinds of failure with which a request has reached no server. */
const NEVER_ARRIVED = [NOT_MADE, 'ECONNREFUSED', 'EHOSTUNREACH', 'ENOTFOUND'];

/** Returns a request that uses up the same unique values as a lost one has, and reaches no server. */
const toNowhere = (fields: readonly string[]) => ({ url: `about:{${fields.join('}{')}}` });

/**
 * `answersInTheEnd` accepts every status below 500, even one that has replaced a success for good after a fault. This audit
 * suspects such a refusal, and records the exchanges from which control runs decide.
 */
export const refusalAudit: Audit = ({ definition: { isServed }, view, claim }) => {
  const exchanges: Exchange[] = [];
  /** Those that have got such a response. That property judges the others. */
  const answered = new Map<Exchange, Operation>();
  const [periods, time] = [new ProgramFaultPeriods(view), new UndisturbedTime(view)];
  const responses = trackOperations(view, (operation) => {
    const { request: body, requestedAt: at } = operation;
    const [kind, node] = [kindOf(body), view.name(operation.node)];
    const http = isFetch(body) ? body : undefined;
    const isMeantToFail = http?.expectedStatus !== undefined;
    const unique = UNIQUE.filter((field) => http !== undefined && fieldsNeededBy(http).includes(field));
    const exchange: Exchange = {
      at,
      node,
      body,
      groups: isMeantToFail
        ? []
        : [...new Set([kind, `${kind} of ${node}`, ...(http ? [`${methodOf(http)} ${http.url}`] : [])])],
      refusal: failureName(operation),
      faultsEndAt: Infinity,
      isUncertain: true,
      ...(unique.length > 0 && { substitute: toNowhere(unique) }),
    };
    exchanges.push(exchange);
    return () => {
      exchange.faultsEndAt = time.hasFault ? Math.max(0, periods.endOfFaultsBefore(view.now)) : -Infinity;
      exchange.refusal = failureName(operation);
      exchange.isUncertain =
        !hasSucceeded(operation) && !NEVER_ARRIVED.includes(responseKind(operation.response));
      if (!hasSucceeded(operation) || (isServed === undefined && isThrottled(operation))) return;
      exchange.refusal = isMeantToFail ? null : refusalOf(operation, isServed);
      if (!isMeantToFail) answered.set(exchange, operation);
    };
  });
  return {
    parts: [periods, time, responses],
    exchanges,
    onResult({ properties }) {
      if (!properties.some(({ id }) => id === ANSWERS_IN_THE_END)) return;
      const reason = 'which first came after a fault, and lasted to the end of the run';
      const remedy =
        'A fault may have destroyed a key or data, or left a lock behind. If that response is meant, say so with the option isServed.';
      const mayEnd = declaredWaits.get(view)?.hasDeadline !== true;
      const judged = exchanges.filter((each) => answered.has(each));
      for (const [kind, alike] of Map.groupBy(judged, ({ body }) => kindOf(body)))
        for (const [refusal, series] of Map.groupBy(
          lastingSeries(kind, alike, mayEnd),
          (each) => each.refusal,
        )) {
          const found = failure(`${refusal} of ${kind}`, reason, remedy);
          const suspect = suspected(found, ANSWERS_IN_THE_END, { kind: 'without-faults', series });
          const first = alike.find((each) => each.refusal === refusal && each.at === series[0]?.since);
          const operation = first && answered.get(first);
          claim(operation === undefined ? suspect : unlessLacking(view, operation, suspect));
        }
    },
  };
};

/** Names a response below 500 that refuses its request, by the system's option `isServed` if it has one. */
function refusalOf(operation: Operation, isServed?: (response: unknown) => unknown): string | null {
  if (isServed !== undefined) return isServed(operation.response) === false ? 'the refusals' : null;
  const status = serverStatusOf(operation) ?? 0;
  if (status >= 400) return `the status ${status}`;
  const { body, result } = Object(operation.response) as Readonly<Record<string, unknown>>;
  const { ok, success, error } = Object(body ?? result) as Readonly<Record<string, unknown>>;
  return ok === false || success === false || Boolean(error) ? 'the failure in the body' : null;
}

/** Returns the refusals with which a kind of request, or one of its clients or URLs, has ended since a fault. */
function lastingSeries(kind: string, alike: readonly Exchange[], mayEnd: boolean): readonly RefusalSeries[] {
  return [...new Set(alike.flatMap(({ groups }) => groups))].flatMap((group) => {
    const own = alike.filter(({ groups }) => groups.includes(group));
    const { at = 0, refusal = null, faultsEndAt = 0 } = own.at(-1) ?? {};
    const final = own.slice(own.findLastIndex((each) => each.refusal === null) + 1);
    const row = final.filter((each) => each.refusal === refusal);
    const [first] = row;
    if (refusal === null || first === undefined || first.faultsEndAt < 0) return [];
    // A client or a URL may have no request after a fault. Whether one resource may be lost is up to `confirmedIsKept`.
    if (group !== kind && (at <= faultsEndAt || refusal === 'the status 404')) return [];
    return row.length < MIN_LASTING
      ? []
      : { group, refusal, since: first.at, seconds: secondsOf(row), mayEnd };
  });
}
