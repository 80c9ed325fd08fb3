import { fieldsNeededBy } from '../../../programs/api/simulation.ts';
import type { HttpRequest } from '../../../programs/api/simulation.ts';
import type { RecordedRequest, RecordedState } from '../../record/test-recording.ts';
import { CreatedRows, isId } from './created-rows.ts';
import { exchangesOf, isWrite } from './exchange.ts';
import type { Exchange } from './exchange.ts';
import { isCredential, sessionOf } from './session.ts';

/** What the client of a system sends. Each `url` is only a path, until {@link withOrigin} completes it. */
export interface Workload {
  /** The options of `httpClient`. */
  readonly client: { readonly login?: HttpRequest; readonly headers?: Readonly<Record<string, string>> };
  readonly requests: readonly HttpRequest[];
}

/** Makes the paths of a workload into URLs. */
export function withOrigin({ client, requests }: Workload, origin: string): Workload {
  const located = (request: HttpRequest): HttpRequest => ({ ...request, url: origin + request.url });
  return {
    client: { ...client, ...(client.login && { login: located(client.login) }) },
    requests: requests.map(located),
  };
}

/** Matches the headers that any HTTP client sets by itself, and those that depend on an earlier response. */
const OMITTED_HEADER = /^(?:user-agent|accept-(?:encoding|language)|sec-fetch-.*|if-.*)$/;
const LOGOUT = /(?:log|sign)[-_]?(?:out|off)/i;
const EMAIL = /^[^\s@]+(@[^\s@]+\.\w+)$/;
/** Matches a unique constraint or index in a dump of PostgreSQL or MariaDB, and captures its columns. */
const UNIQUE_KEY = /\b(?:UNIQUE|PRIMARY KEY)\b[^(;\n]*\((.*)\)/g;

const plainName = (name: string): string => name.replaceAll('_', '').toLowerCase();

/**
 * Derives a workload from the requests of tests: one request for each route that has succeeded, with placeholders
 * for ids and fresh values for unique columns. `state` is the data that it needs. Returns null if no request has succeeded.
 */
export function workloadOf(
  recorded: readonly RecordedRequest[],
): { readonly workload: Workload; readonly state: RecordedState | null } | null {
  const exchanges = exchangesOf(recorded);
  if (exchanges.length === 0) return null;
  const schemas = new Set(
    recorded.flatMap(({ after }) => Object.values(after ?? {}).map(({ schema }) => schema)),
  );
  const keys = [...[...schemas].join('\n').matchAll(UNIQUE_KEY)];
  const unique = new Set(keys.flatMap(([, columns = '']) => columns.match(/\w+/g) ?? []).map(plainName));
  // Without tables, nothing shows whether the email address of a login has been stored before.
  const isRepeatable = (each: Exchange): boolean =>
    tablesBefore(each)?.length === 0 ||
    JSON.stringify(mapJson(each.json, (value, key) => freshValue(value, key, each, unique))) ===
      JSON.stringify(each.json);
  const { login, headers, first } = sessionOf(exchanges, isRepeatable);
  const others = exchanges.filter(
    ({ recorded: { path } }) => path !== login?.recorded.path && !LOGOUT.test(path),
  );
  const rows = new CreatedRows(others);
  // The requests from the first one on fit its data best.
  const isEarlier = (each: Exchange): boolean => exchanges.indexOf(each) < exchanges.indexOf(first);
  const byRoute = new Map<string, HttpRequest>();
  for (const each of [...others.filter((other) => !isEarlier(other)), ...others.filter(isEarlier)]) {
    const request = generalRequest(each, rows, unique);
    const segments = request.url.replace(/\?.*/s, '').split('/');
    // Such a request would succeed once, and take away a row that others need.
    if (request.method === 'DELETE' && fieldsNeededBy(request).length === 0) continue;
    byRoute.getOrInsert(
      `${request.method} ${segments.map((part) => (isId(part) ? '' : part)).join('/')}`,
      request,
    );
  }
  const needed = new Set([...byRoute.values()].flatMap(fieldsNeededBy).map((field) => field.split('.')[0]));
  const requests = [...byRoute.values()].map(({ as, ...rest }) =>
    as !== undefined && needed.has(as) ? { ...rest, as } : rest,
  );
  const client = {
    ...(login && { login: literalRequest(login) }),
    ...(Object.keys(headers).length > 0 && { headers }),
  };
  return { workload: { client, requests }, state: first.recorded.before };
}

/** A request as the tests have sent it, without its credentials. */
function literalRequest({ recorded, text, json }: Exchange): HttpRequest {
  const { method } = recorded;
  const url = recorded.path.replace(/[{}]/g, encodeURIComponent);
  // Braces in JSON, such as those of GraphQL, would be taken for placeholders.
  const isJson = json !== undefined && fieldsNeededBy({ url, json }).length === 0;
  const headers = Object.entries(recorded.headers)
    .map(
      ([name, value]) => [name, /idempotency/.test(name) ? '{unique}' : [value].flat().join(', ')] as const,
    )
    .filter(([name, value]) => !isCredential(name) && !OMITTED_HEADER.test(name) && value !== '*/*')
    .filter(([name]) => !isJson || name !== 'content-type');
  return {
    method,
    url,
    ...(headers.length > 0 && { headers: Object.fromEntries(headers) }),
    ...(isJson ? { json } : text !== '' && { body: text }),
  };
}

/** A request that can be sent many times, because it has placeholders. */
function generalRequest(exchange: Exchange, rows: CreatedRows, unique: ReadonlySet<string>): HttpRequest {
  const request = literalRequest(exchange);
  const url = request.url
    .replace(
      /(?<=^[^?]*\/([^/?]+)\/)[^/?]+/g,
      (value, before: string) => rows.placeholderFor(value, before) ?? value,
    )
    .replace(
      /(?<=[?&](\w+(?:Id|_id))=)[^&]+/g,
      (value, name: string) => rows.placeholderFor(value, name) ?? value,
    );
  const json = mapJson(
    request.json,
    (value, key) =>
      (/(?:Id|_id)$/.test(key) ? rows.placeholderFor(String(value), key) : undefined) ??
      freshValue(value, key, exchange, unique),
  );
  const as = rows.nameOf(exchange);
  return { ...request, url, ...(json !== undefined && { json }), ...(as !== undefined && { as }) };
}

/** Makes a value differ in each request if it is for a unique column or an email address, and has not been stored before. */
function freshValue(value: unknown, key: string, exchange: Exchange, unique: ReadonlySet<string>): unknown {
  if (typeof value !== 'string' || isId(value) || !isWrite(exchange)) return value;
  const [, domain] = EMAIL.exec(value) ?? [];
  if (domain === undefined && !unique.has(plainName(key))) return value;
  const isStored = tablesBefore(exchange)?.some((table) => table.includes(JSON.stringify(value))) ?? false;
  return isStored ? value : `{unique}${domain ?? ''}`;
}

/** The rows of each table before a request; null if a lock has kept them from being recorded. */
function tablesBefore({ recorded: { before } }: Exchange): readonly string[] | null {
  return before && Object.values(before).flatMap(({ tables }) => Object.values(tables));
}

/** Replaces each string and number in JSON. `key` is the name of its field, or of the array that holds it. */
function mapJson(json: unknown, map: (value: string | number, key: string) => unknown, key = ''): unknown {
  if (typeof json === 'string' || typeof json === 'number') return map(json, key);
  if (Array.isArray(json)) return json.map((each) => mapJson(each, map, key));
  if (typeof json !== 'object' || json === null) return json;
  return Object.fromEntries(Object.entries(json).map(([name, each]) => [name, mapJson(each, map, name)]));
}
