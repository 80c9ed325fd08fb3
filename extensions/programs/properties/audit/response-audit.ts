import { MILLISECOND, SECOND, formatDuration } from '../../../../sim/index.ts';
import { failure, gap, warning } from '../../../../sim/checks/property/claim.ts';
import type { Audit, AuditedRun } from '../../../../sim/system/audit/audited-run.ts';
import { programOf } from '../../runtime/program-states.ts';
import type { HttpResponse } from '../../runtime/requests/request-types.ts';
import { isFetch } from '../../runtime/requests/requests.ts';
import { isEngineError } from '../../runtime/tolerated-errors.ts';
import { unlessLacking } from '../caught-refusals.ts';
import { UndisturbedTime } from '../undisturbed-time.ts';
import { formatOperation, kindOf, trackOperations } from '../ready-made/operations.ts';
import type { Operation } from '../ready-made/operations.ts';
import { TOO_MANY_REQUESTS } from '../ready-made/throttled-requests.ts';
import { isServed } from '../responses.ts';

const [UNAUTHORIZED, FORBIDDEN] = [401, 403];

/** Compares the responses of a run with what the definition says about them: expected statuses, `isServed` and timeouts. */
export const responseAudit: Audit = (run) => {
  const completed: Operation[] = [];
  const time = new UndisturbedTime(run.view);
  const responses = trackOperations(run.view, (operation) => () => {
    if (isServed(operation.response) === null) return;
    completed.push(operation);
    auditSuccess(operation, run);
    if (!time.hasFault) auditCall(operation, run);
  });
  auditTimeouts(run);
  return { parts: [time, responses], onResult: () => auditLatency(completed, run) };
};

/** A request that is meant to be rejected must not succeed. That is a failure if it is meant to be denied. */
function auditSuccess({ node, request, response }: Operation, { view, claim }: AuditedRun): void {
  const { status = Infinity } = Object(response) as HttpResponse;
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
  if (expected === UNAUTHORIZED || expected === FORBIDDEN)
    return claim(failure(subject, `because it got ${status}`));
  const remedy = 'To require a status other than 401 or 403, check the responses with always(…).';
  claim(warning(subject, `got ${status}`, remedy));
}

/** A function may reject a call on purpose, as a server does with a 4xx status. An error of the language is like a 500. */
function auditCall(call: Operation, { definition, view, claim }: AuditedRun): void {
  const { request, response } = call;
  if (definition.defaultProperties === false || isFetch(request)) return;
  if (!isEngineError((Object(response) as HttpResponse).error ?? '')) return;
  const remedy = 'If the call is meant to fail, catch the error in its function, and return a result.';
  const reason = `because without any fault, ${formatOperation(call)}`;
  claim(unlessLacking(view, call, failure(`the faulty code in ${kindOf(request)}`, reason, remedy)));
}

/** An error meets an objective on latency as well as a success does. */
function auditLatency(completed: readonly Operation[], { definition, input, claim }: AuditedRun): void {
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
