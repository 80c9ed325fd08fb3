import { isDeepStrictEqual } from 'node:util';
import { fieldsNeededBy } from '../../../programs/api/simulation.ts';
import type { HttpRequest, HttpResponse } from '../../../programs/api/simulation.ts';
import { ANY_TABLE, plainTableName } from '../../../programs/api/calls.ts';
import { isRead } from './trial.ts';
import type { Calls, Success } from './trial.ts';
import type { Route } from './workload.ts';

/**
 * The routes whose effect a trial has shown. They have committed a statement, or lead to credentials that the service has
 * accepted. A statement that reads commit too, such as the renewal of a session, shows nothing.
 */
export function effectiveIn(successes: readonly Success[]): readonly Route[] {
  const ofReads = new Set(
    successes
      .flatMap(({ request, commits }) => (isRead(request) ? commits : []))
      .map(({ pattern }) => pattern),
  );
  const suppliersOf = (requests: readonly HttpRequest[]): readonly Success[] => {
    const names = new Set(requests.flatMap(fieldsNeededBy).map((field) => field.split('.')[0]));
    return successes.filter(({ request }) => names.has(request.as));
  };
  const logins = suppliersOf(successes.map(({ request: { headers = {} } }) => ({ url: '', headers })));
  const signUps = suppliersOf(logins.map(({ request }) => request));
  const writers = successes.filter(({ commits }) => commits.some(({ pattern }) => !ofReads.has(pattern)));
  return [...writers, ...logins, ...signUps].map(({ route }) => route);
}

/** The tables that a route has changed in the tests, and never in a trial. A deletion may cascade to any table. */
export function tablesMissedBy(route: Route, successes: readonly Success[]): readonly string[] {
  const own = successes.filter((each) => each.route === route);
  const commits = own.flatMap((each) => each.commits);
  const written = new Set(commits.flatMap(({ tables }) => tables));
  const isOpenEnded = written.has(ANY_TABLE) || commits.some(({ pattern }) => /^delete\b/i.test(pattern));
  return own.length === 0 || isOpenEnded
    ? []
    : route.tables.filter((name) => !written.has(plainTableName(name)));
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
