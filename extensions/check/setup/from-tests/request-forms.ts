import { fieldsNeededBy } from '../../../programs/api/simulation.ts';
import type { HttpRequest } from '../../../programs/api/simulation.ts';
import type { RecordedState } from '../../record/test-recording.ts';
import { isId, plainName } from './created-rows.ts';
import type { CreatedRows } from './created-rows.ts';
import { isWrite } from './exchange.ts';
import type { Exchange } from './exchange.ts';
import { isCredential } from './session.ts';

/** Matches the headers that any HTTP client sets by itself, and those that depend on an earlier response. */
const OMITTED_HEADER = /^(?:user-agent|accept-(?:encoding|language)|sec-fetch-.*|if-.*)$/;
const EMAIL = /^[^\s@]+(@[^\s@]+\.\w+)$/;
/** Limits the forms of a request that each make one further field fresh. */
const MAX_FRESH_FIELDS = 5;

/** What the forms of a request depend on. */
export interface Context {
  /** All successful requests of the tests, in their order. */
  readonly exchanges: readonly Exchange[];
  readonly rows: CreatedRows;
  /** The {@link plainName} of each column with a unique constraint. */
  readonly unique: ReadonlySet<string>;
}

/** The ways to write one request, the likeliest first. */
export type Forms = readonly [HttpRequest, ...HttpRequest[]];

/** A request as the tests have sent it, without its credentials. */
export function literalRequest({ recorded, text, json }: Exchange): HttpRequest {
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
    ...(isJson ? { json } : text !== null && text !== '' && { body: text }),
  };
}

/**
 * Returns the forms in which a request may succeed many times. All have placeholders for created rows. The first has
 * fresh values for unique columns. The others take the values that an earlier request has created, use only letters, keep those of the
 * tests, or make further values fresh, because a service may refuse a duplicate without a constraint.
 */
export function formsOf(exchange: Exchange, context: Context): Forms {
  const { rows, unique } = context;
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
  const as = rows.nameOf(exchange);
  const form = (map: (value: string | number, key: string) => unknown, path = url): HttpRequest => {
    const json = mapJson(
      request.json,
      (value, key) =>
        (/(?:Id|_id)$/.test(key) ? rows.placeholderFor(String(value), key) : undefined) ?? map(value, key),
    );
    return { ...request, url: path, ...(json !== undefined && { json }), ...(as !== undefined && { as }) };
  };
  const fresh = (value: string | number, key: string): unknown => freshValue(value, key, exchange, unique);
  const links = linksBefore(exchange, context);
  const linkedUrl = url.replace(/(?<=[/=])[^/?&]+/g, (value) => links.get(value) ?? value);
  const fresher = (values: readonly unknown[]): HttpRequest =>
    form((value, key) => (values.includes(value) ? freshForm(String(value)) : fresh(value, key)));
  const stored = [...stringsIn(request.json).keys()].filter((value) => hasStored(exchange, value));
  const likeliest = form(fresh);
  const others = [
    form((value, key) => links.get(value) ?? fresh(value, key), linkedUrl),
    form((value, key) => (fresh(value, key) === value ? value : freshForm(String(value), '{uniqueWord}'))),
    form((value) => value),
    ...stored.slice(0, MAX_FRESH_FIELDS).map((value) => fresher([value])),
    fresher(stored),
  ];
  const seen = new Set([JSON.stringify(likeliest)]);
  return [likeliest, ...others.filter((each) => seen.size < seen.add(JSON.stringify(each)).size)];
}

/** Whether a request needs no fresh value. Without tables, nothing shows whether its email address has been stored before. */
export function isRepeatable(exchange: Exchange, unique: ReadonlySet<string>): boolean {
  return (
    tablesOf(exchange.recorded.before)?.length === 0 ||
    stringsIn(exchange.json)
      .entries()
      .every(([value, key]) => freshValue(value, key, exchange, unique) === value)
  );
}

/** The placeholder for each value that an earlier `POST` to another path has first sent, and that may differ in a workload. */
function linksBefore(exchange: Exchange, { exchanges, rows, unique }: Context): ReadonlyMap<unknown, string> {
  const links = new Map<unknown, string>();
  for (const earlier of exchanges.slice(0, exchanges.indexOf(exchange))) {
    const name = rows.nameOf(earlier);
    if (name === undefined || earlier.recorded.path === exchange.recorded.path) continue;
    for (const [value, key] of stringsIn(earlier.json)) {
      const [field] = earlier.fields.entries().find(([, each]) => each === value) ?? [];
      if (field !== undefined) links.getOrInsert(value, `{${name}.${field}}`);
      else if (freshValue(value, key, earlier, unique) !== value)
        links.getOrInsert(value, freshForm(value, '{lastUnique}'));
    }
  }
  return links;
}

/** Makes a value differ in each request if it is for a unique column or an email address, and has not been stored before. */
function freshValue(value: unknown, key: string, exchange: Exchange, unique: ReadonlySet<string>): unknown {
  if (typeof value !== 'string' || isId(value) || !isWrite(exchange)) return value;
  if (!EMAIL.test(value) && !unique.has(plainName(key))) return value;
  return isIn(exchange.recorded.before, value) ? value : freshForm(value);
}

function freshForm(value: string, placeholder = '{unique}'): string {
  return placeholder + (EMAIL.exec(value)?.[1] ?? '');
}

/** Whether a write has added one of its values to the tables, or has returned it. */
function hasStored(exchange: Exchange, value: string): boolean {
  const { recorded, fields } = exchange;
  const isKept = isIn(recorded.after, value) || fields.values().some((each) => each === value);
  return isWrite(exchange) && isKept && !isIn(recorded.before, value);
}

function isIn(state: RecordedState | null, value: string): boolean {
  return tablesOf(state)?.some((table) => table.includes(JSON.stringify(value))) ?? false;
}

/** The rows of each table; null if a lock has kept them from being recorded. */
function tablesOf(state: RecordedState | null): readonly string[] | null {
  return state && Object.values(state).flatMap(({ tables }) => Object.values(tables));
}

/** The strings in JSON, each with the name of its first field. */
function stringsIn(json: unknown): ReadonlyMap<string, string> {
  const strings = new Map<string, string>();
  mapJson(json, (value, key) => typeof value === 'string' && strings.getOrInsert(value, key));
  return strings;
}

/** Replaces each string and number in JSON. `key` is the name of its field, or of the array that holds it. */
function mapJson(json: unknown, map: (value: string | number, key: string) => unknown, key = ''): unknown {
  if (typeof json === 'string' || typeof json === 'number') return map(json, key);
  if (Array.isArray(json)) return json.map((each) => mapJson(each, map, key));
  if (typeof json !== 'object' || json === null) return json;
  return Object.fromEntries(Object.entries(json).map(([name, each]) => [name, mapJson(each, map, name)]));
}
