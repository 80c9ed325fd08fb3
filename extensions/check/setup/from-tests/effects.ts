import { isDeepStrictEqual } from 'node:util';
import { fieldsNeededBy } from '../../../programs/api/simulation.ts';
import type { HttpResponse } from '../../../programs/api/simulation.ts';
import { isRead } from './trial.ts';
import type { Calls, Success } from './trial.ts';
import type { Route } from './workload.ts';

/**
 * The routes whose effect a trial has shown. They have committed a statement, or another request has used their response.
 * A statement that reads commit too, such as the renewal of a session, shows nothing.
 */
export function effectiveIn(successes: readonly Success[]): readonly Route[] {
  const ofReads = new Set(successes.flatMap(({ request, commits }) => (isRead(request) ? commits : [])));
  const isUsed = ({ request: { as }, route }: Success): boolean =>
    as !== undefined &&
    successes.some(
      (other) =>
        other.route !== route && fieldsNeededBy(other.request).some((field) => field.startsWith(`${as}.`)),
    );
  const hasCommitted = ({ commits }: Success): boolean => commits.some((each) => !ofReads.has(each));
  return successes.filter((each) => hasCommitted(each) || isUsed(each)).map(({ route }) => route);
}

/**
 * Repeats the writes of a trial, and adds to `shown` each of the `doubted` routes that changes the response to a read. This
 * shows data in files and in memory. A response counts only if it has stayed the same just before, without a write.
 */
export function* compareReads(
  successes: readonly Success[],
  doubted: ReadonlySet<Route>,
  shown: Set<Route>,
): Calls {
  const requests = new Set(successes.map(({ request }) => request));
  function* readAll(): Calls<readonly HttpResponse[]> {
    const responses: HttpResponse[] = [];
    for (const request of requests) if (isRead(request)) responses.push(yield { request });
    return responses;
  }
  for (const { route, request } of successes.filter((each) => !isRead(each.request))) {
    const isOpen = doubted.has(route) && !shown.has(route);
    const [control, before] = isOpen ? [yield* readAll(), yield* readAll()] : [[], []];
    yield { request };
    const isChanged = (response: HttpResponse, at: number): boolean =>
      [response, before[at]].every(showsData) &&
      isDeepStrictEqual(control[at], before[at]) &&
      !isDeepStrictEqual(before[at], response);
    if (isOpen && (yield* readAll()).some(isChanged)) shown.add(route);
  }
}

/** An error or a rate limit says nothing about the data. */
function showsData({ status = Infinity }: HttpResponse = {}): boolean {
  return status < 400 || status === 404 || status === 410;
}
