import { posix } from 'node:path';
import { unescape } from 'node:querystring';
import { isDeepStrictEqual } from 'node:util';
import { UnknownResponse } from '../not-simulated.ts';
import type { ServiceRequest } from '../routes.ts';
import { isRecord } from '../../../../sim/primitives/values/is-record.ts';

/*
 * An OpenAPI file does not say what a write changes. But if a write responds with the schema of a read, its
 * response is the resource, so the mock stores it for that read. Any other read of written data is refused.
 */

type Fields = Readonly<Record<string, unknown>>;

/** The part of a mock's state from which it knows its resources. */
export interface ResourceState {
  /** The executed writes. */
  readonly calls: readonly { readonly operation: string; readonly path: string }[];
  /** The resources whose content is known, by decoded path. It is absent until there is one. */
  storedResources?: Record<string, Fields>;
}

/** The read that returns the same schema as a write: that of the write's own path, or of an item below it. */
export type MatchingRead = { readonly kind: 'self' } | { readonly kind: 'item'; readonly parameter: string };

type Request = ServiceRequest<ResourceState>;

/**
 * Returns the stored resource that a read asks for, or undefined if no write has affected it. `route` names the
 * read, as a key of the option `routes`.
 *
 * @throws {UnknownResponse} if a write has had an unknown effect on it
 */
export function readResource(request: Request, route: string): Fields | undefined {
  const stored = storedResource(request);
  const write = stored === undefined ? lastWrite(request) : undefined;
  if (write === undefined) return stored;
  throw new UnknownResponse(
    `after ${write}, and its OpenAPI file does not say how that write changes the response. ` +
      `Give the mock routes: { '${route}': … }, whose handler finds the writes in state.calls.`,
  );
}

/**
 * Applies a write that is not in `calls` yet, and returns the body of its response. `respond` builds that body
 * from the stored resource that the write changes, if there is one.
 */
export function writeResource(
  request: Request,
  read: MatchingRead | null,
  respond: (current?: Fields) => unknown,
): unknown {
  const isPatch = request.method === 'PATCH' && read !== null;
  const current = isPatch ? storedResource(request) : undefined;
  const patchesUnknown = isPatch && current === undefined && lastWrite(request) !== undefined;
  const response = respond(current);
  forgetResources(request);
  if (read === null || !isRecord(response)) return response;
  const path = read.kind === 'self' ? unescape(request.path) : createdPath(request, read.parameter, response);
  if (path === null) return response;
  if (patchesUnknown || !showsRequest(response, request)) delete request.state.storedResources?.[path];
  else (request.state.storedResources ??= {})[path] = response;
  return response;
}

/** Forgets the resources that a write may change. A POST to a collection leaves its items as they are. */
export function forgetResources({ method, path, state: { storedResources = {} } }: Request): void {
  const written = unescape(path);
  for (const stored of Object.keys(storedResources))
    if (isRelated(stored, written) && !(method === 'POST' && posix.dirname(stored) === written))
      delete storedResources[stored];
}

function storedResource({ state, path }: Request): Fields | undefined {
  return state.storedResources?.[unescape(path)];
}

/** Returns the operation of the last write that may have changed the resource of a request. */
function lastWrite({ state, path }: Request): string | undefined {
  return state.calls.findLast((call) => isRelated(unescape(call.path), unescape(path)))?.operation;
}

/** Whether two paths name the same resource, or a collection and one of its items. */
function isRelated(a: string, b: string): boolean {
  return a === b || posix.dirname(a) === b || posix.dirname(b) === a;
}

/** Returns the path of a created item, or null if neither the mock nor the client has chosen its key. */
function createdPath({ path, body }: Request, parameter: string, response: Fields): string | null {
  const field = Object.hasOwn(response, parameter) ? parameter : 'id';
  const key = field === 'id' || (isRecord(body) && Object.hasOwn(body, field)) ? response[field] : undefined;
  return typeof key === 'string' || typeof key === 'number' ? posix.join(unescape(path), String(key)) : null;
}

/** Whether a response has every field that the request has sent. APIs differ in how they patch nested objects. */
function showsRequest(response: Fields, { method, query, body, bytes }: Request): boolean {
  if (bytes.length > 0 && !isRecord(body)) return false;
  return Object.entries({ ...query, ...(isRecord(body) && body) }).every(([name, sent]) => {
    const shown = response[name];
    if (method === 'PATCH' && isRecord(sent)) return false;
    return isDeepStrictEqual(shown, sent) || (typeof shown === 'number' && String(shown) === sent);
  });
}
