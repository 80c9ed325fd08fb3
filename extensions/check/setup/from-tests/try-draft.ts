import { SECOND, createWorld } from '../../../../sim/index.ts';
import type { DefinedSystem, Micros, NodeIndex } from '../../../../sim/index.ts';
import {
  NO_RESPONSE,
  loginStatusIn,
  patternOf,
  runWhile,
  shortenContent,
  trackCalls,
  withNeutralLocale,
} from '../../../programs/api/simulation.ts';
import type { HttpRequest, HttpResponse } from '../../../programs/api/simulation.ts';
import { START_MICROS } from '../first-start.ts';
import { compareReads, effectiveIn, tablesMissedBy } from './effects.ts';
import { Trial, isRead } from './trial.ts';
import type { Call, Calls } from './trial.ts';
import { workloadOf } from './workload.ts';
import type { Draft, Route, Workload } from './workload.ts';

const MAX_TRIAL_MICROS = 3600 * SECOND;
/** A clock in a response may tick during a write. It does not do so in both of two runs that begin at these times. */
const COMPARISON_STARTS = [START_MICROS, START_MICROS + 30.5 * SECOND];
const NO_EFFECT =
  'It is not seen to write to a database, or to change a response. If it need not, remove it from the option untested.';

/** A request of the tests that a workload lacks, or sends without effect. */
export interface LeftOut {
  /** Its method and path. */
  readonly route: string;
  /** Sentences about what was seen. They may quote a response. */
  readonly cause: string;
}

/** What remains of a draft after its trial. */
export interface TriedDraft {
  readonly workload: Workload;
  readonly leftOut: readonly LeftOut[];
  /** Whether the service has refused the client's login or credentials. */
  readonly isUnauthorized: boolean;
  /** Whether the tests have changed data, and none of those requests remains. */
  readonly hasLostAllWrites: boolean;
}

/**
 * Tries a draft without faults, in a system whose client has the draft's options. It leaves out each request that is always
 * rejected, and each after which the client cannot authenticate. After such a lock-out, it begins again without that request.
 */
export async function tryDraft(system: DefinedSystem, draft: Draft, origin: string): Promise<TriedDraft> {
  const trial = new Trial({
    ...draft,
    routes: draft.routes.filter(({ obstacle }) => obstacle === undefined),
  });
  await runCalls(system, trial.calls(), origin, START_MICROS, trial);
  const { lockOut } = trial;
  if (lockOut !== null) {
    const obstacle = `After it, ${draft.client.login === undefined ? 'the credentials of the client get' : 'the login of the client gets'} ${lockOut.status}.`;
    const routes = draft.routes.map((each) => (each === lockOut.route ? { ...each, obstacle } : each));
    return tryDraft(system, { ...draft, routes }, origin);
  }
  const requests: HttpRequest[] = [];
  const causes = new Map<Route, string>();
  let isUnauthorized = false;
  for (const route of draft.routes) {
    const result = trial.resultOf(route);
    if (route.obstacle !== undefined) causes.set(route, route.obstacle);
    else if ('form' in result) requests.push(result.form);
    else {
      const { status, error = '' } = result.rejection;
      isUnauthorized ||= status === 401 || loginStatusIn(error) !== undefined;
      causes.set(route, causeOf(route, result.rejection));
    }
    if (trial.isIdle(route))
      causes.set(
        route,
        `It succeeds without the write to ${route.writesTo.join(' and ')} that it made in the tests.`,
      );
  }
  const recorded = draft.routes.filter(({ writesTo }) => writesTo.length > 0);
  // A recording does not show the changes of SQLite, files and memory.
  const writes = recorded.length > 0 ? recorded : draft.routes.filter(({ forms }) => !isRead(forms[0]));
  // A service without any data is only incomplete, so this comes before the check of effects.
  const hasLostAllWrites = writes.length > 0 && writes.every((route) => causes.has(route));
  const kept = draft.routes.filter((route) => !isRead(route.forms[0]) && !causes.has(route));
  for (const route of await withoutEffect(kept, trial, system, origin)) causes.set(route, NO_EFFECT);
  for (const route of kept) {
    const missed = tablesMissedBy(route, trial.successes).join(' and ');
    const cause = `No statement of it writes to ${missed}, which it changed in the tests. If a trigger or a procedure does, remove it from that list.`;
    if (missed !== '') causes.set(route, cause);
  }
  return {
    workload: workloadOf(draft, requests),
    leftOut: [...causes].map(([route, cause]) => ({ route: nameOf(route), cause })),
    isUnauthorized,
    hasLostAllWrites,
  };
}

/** Returns the routes for which nothing shows that they change any data, wherever the service keeps it. */
async function withoutEffect(
  routes: readonly Route[],
  { successes }: Trial,
  system: DefinedSystem,
  origin: string,
): Promise<ReadonlySet<Route>> {
  // The tests may also have sent a route in a situation in which it has nothing to change.
  const effective = new Set(effectiveIn(successes).map(nameOf));
  const doubted = new Set(routes.filter((route) => !effective.has(nameOf(route))));
  let candidates = doubted;
  for (const start of COMPARISON_STARTS) {
    const shown = new Set<Route>();
    if (candidates.size > 0)
      await runCalls(system, compareReads(successes, candidates, shown), origin, start);
    candidates = shown;
  }
  return doubted.difference(candidates);
}

function nameOf({ forms: [{ method, url }] }: Route): string {
  return `${method} ${url.replace(/\?.*/s, '')}`;
}

function causeOf({ asOtherUser, before }: Route, { status, body, error = '' }: HttpResponse): string {
  if (error.startsWith(NO_RESPONSE)) return `It needs ${/'.*'/.exec(error)?.[0]}, which no response has.`;
  const text = typeof body === 'string' ? body : JSON.stringify(body);
  const seen =
    status === undefined
      ? `The login of the client gets ${loginStatusIn(error)}.`
      : `It gets ${status}${text === '' ? '' : ` (${shortenContent(text.replace(/\s+/g, ' '))})`}.`;
  if (asOtherUser.length > 0 && (status === 401 || status === 403))
    return `${seen} The tests sent it with other credentials, so it may need a client of its own.`;
  const filled = Object.entries(before ?? {}).filter(([, { tables }]) => Object.keys(tables).length > 0);
  const lost = filled.filter(([, { schema }]) => schema === '').map(([node]) => node);
  if (lost.length > 0) return `${seen} The tests had data in ${lost.join(' and ')}, which the system lacks.`;
  return filled.length > 0
    ? seen
    : `${seen} It may need data that the tests have put into SQLite, a file or memory, which the system lacks.`;
}

/** Sends calls one by one in a new run, from the time `start` on. The service's own node sends the anonymous ones. */
function runCalls(
  system: DefinedSystem,
  calls: Calls,
  origin: string,
  start: Micros,
  trial?: Trial,
): Promise<void> {
  return withNeutralLocale(async () => {
    const planned = ({ request, isAnonymous }: Call) => ({
      node: isAnonymous ? 'service' : 'client',
      body: { ...request, url: origin + request.url },
    });
    const first = calls.next();
    if (first.done) return;
    const { plan, ...input } = system.generate('trial', START_MICROS);
    const requests = [{ at: start, ...planned(first.value) }];
    const span = { chaos: MAX_TRIAL_MICROS, recovery: 0 };
    const spec = system.build({ ...input, span, plan: { ...plan, faults: [], requests } }, true);
    const responses: HttpResponse[] = [];
    const onRespond = (_node: NodeIndex, _id: number, body: unknown, from: NodeIndex): void => {
      if (from < 0) responses.push(body as HttpResponse);
    };
    const writes = trackCalls(({ committed, server }) => {
      for (const { operation } of committed)
        trial?.commits.push({
          node: world.view.name(server),
          pattern: patternOf(operation),
          tables: operation.writes,
        });
    });
    const world = createWorld({ ...spec, properties: [], watch: () => ({ ...writes, onRespond }) });
    const continues = (): boolean => {
      const response = responses.pop();
      if (response === undefined) return true;
      const next = calls.next(response);
      if (next.done || trial?.lockOut) return false;
      const { node, body } = planned(next.value);
      const request = spec.system.translate(node, body, world.view);
      if (request !== null) world.additions.request(request.node, request.body);
      return true;
    };
    // The seed that follows reports the failure of a program.
    await runWhile(world, continues).catch(() => {});
  });
}
