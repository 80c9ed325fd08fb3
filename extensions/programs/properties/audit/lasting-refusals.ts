import type { Claim, Micros } from '../../../../sim/index.ts';
import { failure, met, seen, suspected } from '../../../../sim/checks/property/claim.ts';
import { isFetch } from '../../runtime/requests/requests.ts';
import { refusedAfterLostWrite } from '../ready-made/lost-writes.ts';
import type { LostWrites } from '../ready-made/lost-writes.ts';
import { formatOperation, kindOf } from '../ready-made/operations.ts';
import type { Operation } from '../ready-made/operations.ts';
import { ANSWERS_IN_THE_END } from '../responses.ts';

/** A response, and its relation to the run's faults. */
export interface Completed extends Operation {
  readonly status: number | undefined;
  readonly precedesFaults: boolean;
  /** The time by which all faults that had begun before the response were over. */
  readonly faultsEndAt: Micros;
}

/** The statuses with which a server denies access. */
export const DENIALS = [401, 403];
const NOT_FOUND = 404;

/** Stands for the status of a response such as `200 {"ok":false}`. */
const FAILURE_IN_BODY = Infinity;

/** A limiter throttles only some of the requests that expect it. */
export const TOO_MANY_REQUESTS = 429;

/** The number of equal outcomes at the end of a run that make a change lasting. */
const MIN_LASTING = 3;

/** Why a status that has replaced a success for good is a failure, once a run without faults has confirmed that. */
const SINCE_A_FAULT = 'which first came after a fault, and lasted to the end of the run';

/**
 * Suspects each status that one kind of request gets for good since a fault, unless the workload causes it by itself
 * in any run. Also records when each status was last seen. `responses` are those to that kind, oldest first.
 */
export function lastingRefusals(responses: readonly Completed[], lost: LostWrites): readonly Claim[] {
  const alike = responses.map(withFailureInBody);
  const kind = kindOf(alike[0]?.request);
  const statuses = new Set(alike.flatMap(({ status = 0 }) => (status >= 400 ? status : [])));
  statuses.delete(TOO_MANY_REQUESTS);
  const lacksSuccess = !alike.some(hasSuccessStatus);
  const suspicions = [...statuses].flatMap((status) => {
    const isLoss = [...DENIALS, NOT_FOUND].includes(status);
    const cause =
      (isLoss ? causeOfLoss(alike, status) : causeOfRefusal(alike, status)) ??
      (lacksSuccess && endsSinceFault(alike, status) ? 'fault' : null);
    if (cause !== 'fault') return cause === null ? [] : met(outcomeName(status, kind));
    const damage = isLoss
      ? 'destroyed a key, a session or data'
      : 'left a lock, a closed connection or half-written data behind';
    const remedy = `A fault may have ${damage}. If that response is meant, say so with the option isServed.`;
    const since = startOfRefusals(alike, status);
    const suspicion = { kind: 'without-faults', contrary: outcomeName(0, kind), since } as const;
    const first = alike.find((each) => each.status === status);
    if (lacksSuccess && first !== undefined && lost.mayExplain(first))
      return refusedAfterLostWrite(kind, suspicion);
    const claim = suspected(
      failure(outcomeName(status, kind), SINCE_A_FAULT, remedy),
      ANSWERS_IN_THE_END,
      suspicion,
    );
    return isLoss ? claim : { ...claim, scope: 'campaign' as const };
  });
  const outcomes = alike.map(({ status = 0, requestedAt }) => seen(outcomeName(status, kind), requestedAt));
  return [...suspicions, ...outcomes.reverse()];
}

/** Like {@link lastingRefusals}, for a system whose option `isServed` has declared which responses are successes. */
export function lastingUnserved(
  alike: readonly Completed[],
  lost: LostWrites,
  isServed: (response: unknown) => unknown,
): readonly Claim[] {
  const kind = kindOf(alike[0]?.request);
  const successes = `the successes of ${kind}`;
  const refusals = `the refusals of ${kind}`;
  const isSuccess = ({ response }: Completed): boolean => isServed(response) !== false;
  const outcomes = alike
    .map((each) => seen(isSuccess(each) ? successes : refusals, each.requestedAt))
    .reverse();
  const final = alike.slice(alike.findLastIndex(isSuccess) + 1);
  const [first, last] = [final[0], final.at(-1)];
  if (first === undefined || last === undefined || final.length < MIN_LASTING) return outcomes;
  if (first === alike[0] && first.precedesFaults) return outcomes;
  const reason = 'which were not served according to isServed to the end of the run';
  const claim = failure(refusals, reason, `The last one: ${formatOperation(last)}`);
  const suspicion = { kind: 'without-faults', contrary: successes, since: first.requestedAt } as const;
  if (first === alike[0] && lost.mayExplain(first))
    return [refusedAfterLostWrite(kind, suspicion), ...outcomes];
  return [suspected(claim, ANSWERS_IN_THE_END, suspicion), ...outcomes];
}

function outcomeName(status: number, kind: string): string {
  if (status < 400) return `the success of ${kind}`;
  return `${status === FAILURE_IN_BODY ? 'the failure in the body' : `the status ${status}`} of ${kind}`;
}

/** When the first request was sent that has got this status although its URL never succeeded again. */
function startOfRefusals(alike: readonly Completed[], status: number): Micros {
  const lastSuccess = new Map(
    alike.flatMap((each, at) => (hasSuccessStatus(each) ? [[urlOf(each), at]] : [])),
  );
  const first = alike.find((each, at) => each.status === status && at > (lastSuccess.get(urlOf(each)) ?? -1));
  return first?.requestedAt ?? Number.MAX_SAFE_INTEGER;
}

function withFailureInBody(each: Completed): Completed {
  return reportsFailure(each) ? { ...each, status: FAILURE_IN_BODY } : each;
}

type Cause = 'workload' | 'fault' | null;

/** Whether a response has a successful status, but a body such as `{"ok":false}`. */
export function reportsFailure({ status = 0, response }: Completed): boolean {
  const { body, result } = Object(response) as Readonly<Record<string, unknown>>;
  const { ok, success, error } = Object(body ?? result) as Readonly<Record<string, unknown>>;
  return status < 400 && (ok === false || success === false || Boolean(error));
}

function urlOf({ request }: Operation): string | undefined {
  return isFetch(request) ? request.url : undefined;
}

function hasSuccessStatus({ status = 0 }: Completed): boolean {
  return status < 400;
}

function endsWith(alike: readonly Completed[], status: number): boolean {
  return alike.length >= MIN_LASTING && alike.slice(-MIN_LASTING).every((each) => each.status === status);
}

function endsSinceFault(alike: readonly Completed[], status: number): boolean {
  return endsWith(alike, status) && !alike.some((each) => each.precedesFaults && each.status === status);
}

/** A correct service hardly ever forgets its client or its data, so only the time before all faults shows that it is meant to. */
function causeOfLoss(alike: readonly Completed[], status: number): Cause {
  if (alike.some((each) => each.precedesFaults && each.status === status)) return 'workload';
  if (!endsWith(alike, status)) return null;
  const final = alike.slice(-MIN_LASTING);
  // Requests of one kind can ask for different resources, of which some have never existed.
  const before =
    status === NOT_FOUND ? alike.filter((each) => final.map(urlOf).includes(urlOf(each))) : alike;
  return before.some(hasSuccessStatus) ? 'fault' : null;
}

/**
 * A correct shop sells out, at a time that does not depend on the faults. A lock that a fault has left behind always begins
 * to refuse with that fault. So the evidence is whether a fault lies between the last success and the refusals.
 */
function causeOfRefusal(alike: readonly Completed[], status: number): Cause {
  const byUrl = new Map<string | undefined, Completed[]>();
  for (const each of alike) {
    const group = byUrl.get(urlOf(each)) ?? [];
    byUrl.set(urlOf(each), group);
    group.push(each);
  }
  const groups = [alike, ...byUrl.values()];
  const changes = groups.flatMap((group) => {
    const refusals = group.slice(group.findLastIndex((each) => each.status !== status) + 1);
    const [first, success] = [refusals[0], group.findLast(hasSuccessStatus)];
    if (first === undefined || success === undefined || refusals.length < MIN_LASTING) return [];
    return { length: refusals.length, followsFault: hasFaultBetween(success, first) };
  });
  if (changes.some(({ followsFault }) => !followsFault)) return 'workload';
  // Where requests contend, a short series of refusals can be at the end by chance.
  const byChance = 2 * (1 + groups.reduce((most, group) => Math.max(most, longestEnded(group, status)), 0));
  return changes.some(({ length }) => length > byChance) ? 'fault' : null;
}

function hasFaultBetween(earlier: Completed, later: Completed): boolean {
  return later.faultsEndAt >= Math.min(earlier.requestedAt, later.requestedAt);
}

/** The length of the longest series of a status that no fault has begun, and that another status has ended. */
function longestEnded(group: readonly Completed[], status: number): number {
  let [longest, length] = [0, 0];
  for (const [at, each] of group.entries())
    if (each.status !== status) [longest, length] = [Math.max(longest, length), 0];
    else if (length === 0 && hasFaultBetween(group[at - 1] ?? each, each)) length = -Infinity;
    else length += 1;
  return longest;
}
