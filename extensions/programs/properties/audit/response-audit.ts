import { MILLISECOND, SECOND, formatDuration } from '../../../../sim/index.ts';
import { failure, gap, met, seen, warning } from '../../../../sim/checks/property/claim.ts';
import type { Audit, AuditedRun } from '../../../../sim/system/audit/audited-run.ts';
import { programOf } from '../../runtime/program-states.ts';
import type { HttpResponse } from '../../runtime/requests/request-types.ts';
import { isFetch } from '../../runtime/requests/requests.ts';
import { isEngineError } from '../../runtime/tolerated-errors.ts';
import { Lacks } from '../caught-refusals.ts';
import { UndisturbedTime } from '../undisturbed-time.ts';
import { ProgramFaultPeriods } from '../program-fault-periods.ts';
import { LostWrites, isGranted, recoveryOf } from '../ready-made/lost-writes.ts';
import { formatOperation, hasSucceeded, kindOf, trackOperations } from '../ready-made/operations.ts';
import { ANSWERS_IN_THE_END, isServed, serviceOf } from '../responses.ts';
import {
  DENIALS,
  TOO_MANY_REQUESTS,
  lastingRefusals,
  lastingUnserved,
  reportsFailure,
} from './lasting-refusals.ts';
import type { Completed } from './lasting-refusals.ts';

const UNAUTHORIZED = 401;

/** Compares the responses of a run with what the definition says about them: expected statuses, `isServed` and timeouts. */
export const responseAudit: Audit = (run) => {
  const { definition, view, claim } = run;
  const completed: Completed[] = [];
  const periods = new ProgramFaultPeriods(view);
  const undisturbed = new UndisturbedTime(view);
  const lacks = new Lacks(view);
  const { isServed: stated } = definition;
  const lost = new LostWrites(view, () => undisturbed.hasFault, stated);
  const responses = trackOperations(view, (operation) => () => {
    const { status } = Object(operation.response) as HttpResponse;
    if (isServed(operation.response) === null) return;
    const faultsEndAt = periods.endOfFaultsBefore(view.now);
    const each = { ...operation, status, precedesFaults: !undisturbed.hasFault, faultsEndAt };
    completed.push(each);
    auditSuccess(each, run);
    auditCall(each, lacks, run);
  });
  auditTimeouts(run);
  return {
    parts: [periods, undisturbed, lacks, lost, responses],
    onResult({ properties }) {
      auditLatency(completed, run);
      if (!properties.some(({ id }) => id === ANSWERS_IN_THE_END)) return;
      // That property accepts every status below 500, even one that has replaced a success for good after a fault.
      for (const [kind, alike] of Map.groupBy(completed.filter(isPlain), ({ request }) => kindOf(request))) {
        for (const each of stated ? lastingUnserved(alike, lost, stated) : lastingRefusals(alike, lost))
          claim(each);
        const granted = alike.filter(
          (each) => isGranted(each, stated) && (stated !== undefined || !reportsFailure(each)),
        );
        if (granted.some(({ precedesFaults }) => !precedesFaults)) claim(met(recoveryOf(kind)));
      }
      for (const [kind, last] of lastByKind(completed.filter(hasSucceeded)))
        claim(seen(serviceOf(kind), last.requestedAt));
    },
  };
};

function lastByKind(completed: readonly Completed[]): ReadonlyMap<string, Completed> {
  return new Map(completed.map((each) => [kindOf(each.request), each]));
}

/** Whether a request is meant to succeed, and has got neither an error nor a status of 500 or more. */
function isPlain({ request, response }: Completed): boolean {
  return !(isFetch(request) && request.expectedStatus !== undefined) && isServed(response) === true;
}

/** A request that is meant to be rejected must not succeed. That is a failure if it is meant to be denied. */
function auditSuccess({ node, request, status = Infinity }: Completed, { view, claim }: AuditedRun): void {
  if (!isFetch(request) || status >= 300) return;
  const { expectedStatus: expected } = request;
  if (expected === undefined || expected === TOO_MANY_REQUESTS) return;
  const subject = `${kindOf(request)} (expecting ${expected})`;
  if (
    expected === UNAUTHORIZED &&
    programOf(view.state(node))?.httpSession?.mayAuthenticate(request) === true
  ) {
    const remedy = 'Send it from a client without a login, such as httpClient({ cookies: false }).';
    return claim(gap(subject, `because it got ${status} with the credentials that its client adds`, remedy));
  }
  if (DENIALS.includes(expected)) return claim(failure(subject, `because it got ${status}`));
  const remedy = 'To require a status other than 401 or 403, check the responses with always(…).';
  claim(warning(subject, `got ${status}`, remedy));
}

/** A function may reject a call on purpose, as a server does with a 4xx status. An error of the language is like a 500. */
function auditCall(call: Completed, lacks: Lacks, { definition, claim }: AuditedRun): void {
  const { request, response, precedesFaults } = call;
  if (definition.defaultProperties === false || !precedesFaults || isFetch(request)) return;
  if (!isEngineError((Object(response) as HttpResponse).error ?? '')) return;
  const remedy = 'If the call is meant to fail, catch the error in its function, and return a result.';
  const reason = `because without any fault, ${formatOperation(call)}`;
  const subject = `the faulty code in ${kindOf(request)}`;
  claim(lacks.gapFor(subject, call.requestedAt) ?? failure(subject, reason, remedy));
}

/** An error meets an objective on latency as well as a success does. */
function auditLatency(completed: readonly Completed[], { definition, input, claim }: AuditedRun): void {
  const { served, p50, p95, p99 } = input.objectives ?? {};
  if (served !== undefined || (p50 ?? p95 ?? p99) === undefined) return;
  const unserved = completed.filter(({ response }) => (definition.isServed ?? isServed)(response) === false);
  const reason = 'which was met mostly by requests that were not served';
  if (2 * unserved.length > completed.length)
    claim(gap('the objective on latency', reason, 'Set the objective served too.'));
}

/** From this number of milliseconds on, a timeout outlasts most runs, and is probably a multiple of `SECOND`. */
const IMPLAUSIBLE_TIMEOUT = SECOND / 2;

function auditTimeouts({ system, claim }: AuditedRun): void {
  for (const request of Object.values(system.requests).flat().filter(isFetch)) {
    const { timeout } = request;
    if (typeof timeout !== 'number' || timeout < IMPLAUSIBLE_TIMEOUT || timeout % MILLISECOND !== 0) continue;
    const remedy = `A number counts milliseconds. Did you mean '${formatDuration(timeout)}'?`;
    claim(
      warning(`the timeout of ${kindOf(request)}`, `is ${formatDuration(timeout * MILLISECOND)}`, remedy),
    );
  }
}
