import { NO_RESPONSE, loginStatusIn } from '../../../programs/api/simulation.ts';
import type { HttpRequest, HttpResponse } from '../../../programs/api/simulation.ts';
import type { Draft, Route } from './workload.ts';

/** A request of a trial. An anonymous one is sent without the client's login, headers and cookies. */
export interface Call {
  readonly request: HttpRequest;
  readonly isAnonymous?: true;
}

/** A write that a server has committed. */
export interface Commit {
  readonly node: string;
  /** The statement without its values. */
  readonly pattern: string;
  readonly tables: readonly string[];
}

/** A request of a trial that has succeeded. */
export interface Success {
  readonly route: Route;
  readonly request: HttpRequest;
  /** The writes that were committed meanwhile, apart from those of a login. */
  readonly commits: readonly Commit[];
}

/** Work that yields one request at a time, and is resumed with its response. */
export type Calls<Result = void> = Generator<Call, Result, HttpResponse>;

const statusOf = ({ status, error = '' }: HttpResponse): number | undefined => status ?? loginStatusIn(error);
const isSuccess = ({ status = Infinity }: HttpResponse): boolean => status < 400;

/** Whether a request is meant to change nothing. */
export const isRead = ({ method = '' }: HttpRequest): boolean => ['GET', 'HEAD', 'OPTIONS'].includes(method);

/** Whether the request itself is at fault. A server error may be a bug of the service, and a rate limit shows nothing. */
function isRejection(response: HttpResponse): boolean {
  const status = statusOf(response);
  if (status === undefined) return response.error?.startsWith(NO_RESPONSE) === true;
  return status >= 400 && status < 500 && status !== 429;
}

/** Sends the requests of a draft one by one, to find the form in which each works. Its findings hold even if it is cut short. */
export class Trial {
  /** The write after which the client could not authenticate, with the status that shows it. The trial must end there. */
  lockOut: { readonly route: Route; readonly status: number } | null = null;
  /** The writes that have been committed since the last request was sent. Its runner adds them. */
  commits: Commit[] = [];
  readonly successes: Success[] = [];
  private readonly draft: Draft;
  private readonly working = new Map<Route, HttpRequest>();
  /** The first form of each route that has failed in another way than by a rejection. */
  private readonly failing = new Map<Route, HttpRequest>();
  private readonly rejections = new Map<Route, HttpResponse>();
  /** The request that has no response yet. If the trial ends with it, it may have made the service fail. */
  private readonly pending = new Map<Route, HttpRequest>();
  /** A request that has succeeded, and that shows whether the client can still authenticate. */
  private witness: Call | null = null;
  private loginCommits: readonly Commit[] = [];
  /** The client logs in before its first request, and after each response with the status 401. */
  private willLogIn = true;

  constructor(draft: Draft) {
    this.draft = draft;
  }

  /** A request may need what another one creates or has removed, so those that fail are sent again after each write, in two rounds. */
  *calls(): Calls {
    const { client } = this.draft;
    const login = client.login && ({ request: client.login, isAnonymous: true } as const);
    if (login !== undefined && isSuccess(yield login)) this.witness = login;
    this.loginCommits = [...this.commits];
    const waiting = new Set<Route>();
    for (const route of this.rounds(waiting)) {
      let hasWritten = yield* this.attempt(route);
      if (!this.working.has(route)) waiting.add(route);
      while (hasWritten) {
        hasWritten = false;
        for (const each of waiting) {
          if (yield* this.attempt(each)) hasWritten = true;
          if (this.working.has(each)) waiting.delete(each);
        }
      }
    }
  }

  /** The form of a route that belongs in the workload, or else the response with which all its forms were rejected. */
  resultOf(route: Route): { readonly form: HttpRequest } | { readonly rejection: HttpResponse } {
    const form = this.working.get(route) ?? this.failing.get(route) ?? this.pending.get(route);
    const rejection = form === undefined ? this.rejections.get(route) : undefined;
    return rejection === undefined ? { form: form ?? route.forms[0] } : { rejection };
  }

  /** Whether a route has succeeded, but never with the writes that it had in the tests. */
  isIdle(route: Route): boolean {
    const own = this.successes.filter((each) => each.route === route);
    const hasWritten = ({ commits }: Success): boolean =>
      route.writesTo.every((node) => commits.some((each) => each.node === node));
    return own.length > 0 && !own.some(hasWritten);
  }

  /** The second round repeats the writes in the order in which they have succeeded, because one may need another's row. */
  private *rounds(waiting: ReadonlySet<Route>): Generator<Route> {
    yield* this.draft.routes;
    for (const [route, request] of new Map(this.working))
      if (waiting.size > 0 && !isRead(request)) yield route;
  }

  /** Chooses the first form that succeeds twice, or else the first that succeeds. Returns whether it was a successful write. */
  private *attempt(route: Route): Calls<boolean> {
    const known = this.working.get(route);
    const forms = known === undefined ? [...route.forms, ...route.asOtherUser] : [known];
    let hasSucceeded = false;
    for (const form of forms) {
      // Another user's credentials serve only if the client's are rejected.
      if (form === route.asOtherUser[0] && known === undefined && (hasSucceeded || this.failing.has(route)))
        break;
      if (!(yield* this.succeeds(route, form))) continue;
      const isRepeatable = forms.length === 1 || (yield* this.succeeds(route, form));
      // A form whose repetition gets a server error shows a bug, which another form would hide.
      const isChosen = isRepeatable || this.failing.get(route) === form;
      if (isChosen || !hasSucceeded) this.working.set(route, form);
      hasSucceeded = true;
      if (isChosen) break;
    }
    const { login, headers } = this.draft.client;
    const request = this.working.get(route);
    if (!hasSucceeded || request === undefined) return false;
    if (login === undefined && headers !== undefined && route.forms.includes(request))
      this.witness ??= { request };
    if (isRead(request)) return false;
    const { status = 0 } = this.witness === null ? {} : yield this.witness;
    if (login === undefined ? status === 401 : isRejection({ status })) this.lockOut = { route, status };
    return true;
  }

  private *succeeds(route: Route, request: HttpRequest): Calls<boolean> {
    this.pending.set(route, request);
    let response = yield* this.send(request);
    // The client now logs in again. The witness may have ended its session.
    if (response.status === 401 && this.witness?.isAnonymous === true) response = yield* this.send(request);
    this.pending.delete(route);
    if (isSuccess(response)) this.successes.push({ route, request, commits: [...this.commits] });
    if (isSuccess(response)) return true;
    // The system may lack that user's rows, so this failure shows no bug.
    if (route.asOtherUser.includes(request) && !this.working.has(route)) return false;
    if (!isRejection(response)) this.failing.getOrInsert(route, request);
    else if (this.rejections.get(route)?.status === undefined) this.rejections.set(route, response);
    return false;
  }

  /** Sends a request as the client, and leaves only its own writes in {@link commits}. */
  private *send(request: HttpRequest): Calls<HttpResponse> {
    this.commits = [];
    const response = yield { request };
    for (const { pattern } of this.willLogIn ? this.loginCommits : []) {
      const at = this.commits.findIndex((each) => each.pattern === pattern);
      if (at >= 0) this.commits.splice(at, 1);
    }
    this.willLogIn = statusOf(response) === 401;
    return response;
  }
}
