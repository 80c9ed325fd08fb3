import { isDeepStrictEqual } from 'node:util';
import { fieldsNeededBy } from '../../../programs/api/simulation.ts';
import type { HttpRequest } from '../../../programs/api/simulation.ts';
import type { RecordedRequest, RecordedState } from '../../record/test-recording.ts';
import { CreatedRows, isId, plainName } from './created-rows.ts';
import { changesOf, exchangesOf } from './exchange.ts';
import type { Exchange } from './exchange.ts';
import { formsOf, isRepeatable, literalRequest } from './request-forms.ts';
import type { Context, Forms } from './request-forms.ts';
import { credentialsOf, sessionOf } from './session.ts';
import type { Session } from './session.ts';

/** What the client of a system sends. Each `url` is only a path, until {@link withOrigin} completes it. */
export interface Workload {
  /** The options of `httpClient`. */
  readonly client: { readonly login?: HttpRequest; readonly headers?: Readonly<Record<string, string>> };
  readonly requests: readonly HttpRequest[];
}

/** A workload that has not been tried yet. */
export interface Draft {
  readonly client: Workload['client'];
  readonly routes: readonly Route[];
}

/** One request of a draft. */
export interface Route {
  readonly forms: Forms;
  /** The forms with the credentials that it had in the tests, if those are not the client's. */
  readonly asOtherUser: readonly HttpRequest[];
  /** The data that the tests had when they sent it. */
  readonly before: RecordedState | null;
  /** The databases that it has changed in the tests, by node name. */
  readonly writesTo: readonly string[];
  /** The SQL tables that it has changed there. */
  readonly tables: readonly string[];
  /** Why no workload can send it. */
  readonly obstacle?: string | undefined;
}

/** Makes the paths of a workload into URLs. */
export function withOrigin({ client, requests }: Workload, origin: string): Workload {
  const located = (request: HttpRequest): HttpRequest => ({ ...request, url: origin + request.url });
  return {
    client: { ...client, ...(client.login && { login: located(client.login) }) },
    requests: requests.map(located),
  };
}

const LOGOUT = /(?:log|sign)[-_]?(?:out|off)/i;
/** Matches a unique constraint or index in a dump of PostgreSQL or MariaDB, and captures its columns. */
const UNIQUE_KEY = /\b(?:UNIQUE|PRIMARY KEY)\b[^(;\n]*\((.*)\)/g;

/**
 * Derives workloads from the requests of tests, each with one request for each route and set of changed tables. In the first,
 * the client has the session of the tests. A second is for a system that lacks their user: it signs up and logs in with
 * ordinary requests. `state` is the data that they need. Returns null if no request has succeeded.
 */
export function draftsOf(
  recorded: readonly RecordedRequest[],
): { readonly drafts: readonly [Draft, ...Draft[]]; readonly state: RecordedState | null } | null {
  const exchanges = exchangesOf(recorded);
  if (exchanges.length === 0) return null;
  const schemas = new Set(
    recorded.flatMap(({ after }) => Object.values(after ?? {}).map(({ schema }) => schema)),
  );
  const keys = [...[...schemas].join('\n').matchAll(UNIQUE_KEY)];
  const unique = new Set(keys.flatMap(([, columns = '']) => columns.match(/\w+/g) ?? []).map(plainName));
  const session = sessionOf(exchanges, (each) => isRepeatable(each, unique));
  const { login, headers, first } = session;
  const contextOf = (kept: readonly Exchange[]): Context => ({
    exchanges: kept,
    rows: new CreatedRows(kept, unique),
    unique,
  });
  const signatureOf = ({ recorded: each, fields }: Exchange): string =>
    [each.method, each.path, ...fields.keys()].join();
  const withoutLogins = exchanges.filter(
    (each) => login === null || signatureOf(each) !== signatureOf(login),
  );
  const drafts: [Draft, ...Draft[]] = [
    {
      client: { ...(login && { login: literalRequest(login) }), ...withHeaders(Object.entries(headers)) },
      routes: routesOf(contextOf(withoutLogins), session, exchanges),
    },
  ];
  const issued = sessionOf(exchanges, () => true);
  if (issued.login !== null) {
    const context = contextOf(exchanges);
    const name = context.rows.nameOf(issued.login) ?? '';
    const { constant = [], derived = [] } = Object.groupBy(Object.entries(issued.headers), ([, value]) =>
      value.endsWith('}') ? 'derived' : 'constant',
    );
    const tokens = derived.map(([header, value]) => [header, value.replace(/.*\{/s, `$&${name}.`)] as const);
    drafts.push({ client: withHeaders(constant), routes: routesOf(context, issued, exchanges, tokens) });
  }
  return { drafts, state: first.recorded.before };
}

/** Makes a workload of some forms of a draft's requests. Only the responses that a placeholder needs keep their names. */
export function workloadOf(
  { client, routes }: Draft,
  requests: readonly HttpRequest[] = routes.flatMap(({ forms, obstacle }) => (obstacle ? [] : forms[0])),
): Workload {
  const needed = new Set(requests.flatMap(fieldsNeededBy).map((field) => field.split('.')[0]));
  return {
    client,
    requests: requests.map(({ as, ...rest }) =>
      as !== undefined && needed.has(as) ? { ...rest, as } : rest,
    ),
  };
}

type HeaderList = readonly (readonly [name: string, value: string])[];

function withHeaders(list: HeaderList): Pick<HttpRequest, 'headers'> {
  return list.length === 0 ? {} : { headers: Object.fromEntries(list) };
}

/** `all` has the order of the tests. The requests that had credentials there get the headers `tokens`. */
function routesOf(
  context: Context,
  { first }: Session,
  all: readonly Exchange[],
  tokens: HeaderList = [],
): readonly Route[] {
  const { exchanges } = context;
  // The requests from the first one on fit its data best.
  const isEarlier = (each: Exchange): boolean => all.indexOf(each) < all.indexOf(first);
  const byRoute = new Map<string, Route>();
  for (const each of [...exchanges.filter((other) => !isEarlier(other)), ...exchanges.filter(isEarlier)]) {
    const [request] = formsOf(each, { ...context, exchanges: [] });
    const segments = request.url.replace(/\?.*/s, '').split('/');
    const changes = changesOf(each);
    const key = [request.method, segments.map((part) => (isId(part) ? '' : part)).join('/'), changes].join(
      ' ',
    );
    byRoute.getOrInsertComputed(key, () => {
      const credentials = credentialsOf(each);
      const isAuthenticated = Object.keys(credentials).length > 0;
      const [likeliest, ...others] = formsOf(each, context);
      const complete = (form: HttpRequest, added = isAuthenticated ? tokens : []): HttpRequest => ({
        ...form,
        ...withHeaders([...Object.entries(form.headers ?? {}), ...added]),
      });
      const isOtherUser = isAuthenticated && !isDeepStrictEqual(credentials, credentialsOf(first));
      return {
        forms: [complete(likeliest), ...others.map((form) => complete(form))],
        asOtherUser: (isOtherUser ? [likeliest, ...others] : []).map((form) =>
          complete(form, Object.entries(credentials)),
        ),
        before: each.recorded.before,
        writesTo: changes.map(([node]) => node),
        tables: changes.flatMap(([node, tables]) => (each.recorded.after?.[node]?.schema ? tables : [])),
        obstacle: obstacleTo(each, request),
      };
    });
  }
  return [...byRoute.values()];
}

function obstacleTo({ recorded, text }: Exchange, request: HttpRequest): string | undefined {
  if (text === null) return 'Its body is not text.';
  if (LOGOUT.test(recorded.path)) return 'It would end the session of the client.';
  if (request.method === 'DELETE' && fieldsNeededBy(request).length === 0)
    return 'It would succeed once, and remove a row that other requests need.';
  return undefined;
}
