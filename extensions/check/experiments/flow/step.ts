import type { Refusal } from '../probes/refusal.ts';

/** An HTTP request to the service. */
export interface StepRequest {
  readonly method: string;
  /** The path, including the query string. */
  readonly path: string;
  /** The host and port, such as `shop:8080`. The default is the program that listens. */
  readonly host?: string;
  /** The headers by lower-case name, without `host` and `content-length`. */
  readonly headers: Readonly<Record<string, string | readonly string[]>>;
  /** The body in Latin-1, so that each character is one byte. */
  readonly body: string;
  /** Whether the request is a webhook that a mock has sent. */
  readonly isWebhook?: true;
  /** Whether the check has made it up, to see how the service refuses it. */
  readonly isInvented?: true;
  /** The request that opens this request's session, if the service keeps sessions in memory. */
  readonly login?: StepRequest | undefined;
}

/** The requests of a flow or a recording in their order, each with its response, as texts to search. */
export type Dialogue = readonly { readonly request: string; readonly response: string }[];

/** The rows of each table of one database or mock, as JSON. */
export type Tables = Readonly<Record<string, string>>;

/** The entry of {@link Tables} that holds the last values of PostgreSQL's sequences. It is not compared. */
export const SEQUENCES = '(sequences)';

/** The data of a system, by node name. */
export type Snapshot = Readonly<Record<string, Tables>>;

/** A request of a flow or a recording, with the data before it, its status and the tables that it changed. */
export interface Step {
  readonly request: StepRequest;
  readonly before: Snapshot;
  readonly status: number;
  /** The tables that it changed, by node and name. */
  readonly changed: readonly string[];
  /** The cookies that its response set, as `name=value`. */
  readonly cookies?: readonly string[];
  /** The tables that it read, if that was observed. */
  readonly reads?: readonly string[];
  /** What it read before it was refused, if that was observed. */
  readonly refusal?: Refusal | undefined;
  /** Set if it was seen to crash the service, or to violate a property of the system. */
  readonly hasFailure?: true;
  /** A known reason why a replay of the request may respond differently. */
  readonly caveat?: string;
}

/**
 * The pseudo-status of a request that has timed out. A request whose connection was closed has the status 0.
 */
export const NO_RESPONSE = -1;
/** The HTTP status for a path without a route, and for a missing resource. */
export const NOT_FOUND = 404;
/** The HTTP status with which a rate limit refuses a request. */
export const TOO_MANY_REQUESTS = 429;
/** The pseudo-status of a 200 response whose body reports a failure. */
export const OK_WITH_ERRORS = 1200;
/** The pseudo-status of a redirect to a page that reports a failure. */
export const REDIRECT_TO_ERROR = 1300;

/** Matches a location such as `/error`, `/500.html` or `/cart?error=sold-out`. */
const ERROR_PAGE = /^[^?#]*\/(?:error(?:\.html)?|50\d\.html)\/?(?:[?#]|$)|[?&]error=(?!&|$|false\b|0\b)/i;

/**
 * Returns the status of a response, or a pseudo-status. GraphQL and some REST APIs report failures only in the body,
 * and forms in the header `location`.
 */
export function statusOf(status: number, body: string, location: unknown): number {
  if (status >= 300 && status < 400 && typeof location === 'string' && ERROR_PAGE.test(location))
    return REDIRECT_TO_ERROR;
  if (status !== 200 || !/"(?:errors|success|ok|__typename)"/.test(body)) return status;
  try {
    const { errors, success, ok, data } = Object(JSON.parse(body)) as Readonly<Record<string, unknown>>;
    const types = Object.values(Object(data) as object).map(
      (result) => (result as { __typename?: unknown } | null)?.__typename,
    );
    const hasErrorType = types.some((type) => typeof type === 'string' && type.endsWith('Error'));
    return (Array.isArray(errors) && errors.length > 0) || hasErrorType || success === false || ok === false
      ? OK_WITH_ERRORS
      : status;
  } catch {
    return status;
  }
}

/** Formats a status or pseudo-status for a report. */
export function formatStatus(status: number): string {
  if (status === OK_WITH_ERRORS) return '200 with errors';
  if (status === REDIRECT_TO_ERROR) return 'a redirect to an error';
  return status === NO_RESPONSE ? 'timeout' : status === 0 ? 'no response' : String(status);
}

/** Whether a status is 2xx or 3xx, which means that the request was carried out. */
export function isSuccess(status: number | undefined): boolean {
  return status !== undefined && status >= 200 && status < 400;
}

/** Matches the headers of idempotency keys and webhook signatures, whose sender may repeat the request. */
const REPEATABLE =
  /^(?:(?:x-)?idempotency-key|stripe-signature|x-hub-signature(?:-256)?|x-github-delivery|x-shopify-hmac-sha256|svix-id|webhook-id)$/;

/** Whether a request says that it may be repeated, by an idempotency key or as a webhook. */
export function hasRepeatKey({ headers, isWebhook }: StepRequest): boolean {
  return isWebhook === true || Object.keys(headers).some((name) => REPEATABLE.test(name));
}

/** Whether the method of a request promises that it changes nothing. */
export function isMeantToRead({ method }: Pick<StepRequest, 'method'>): boolean {
  return ['GET', 'HEAD', 'OPTIONS'].includes(method);
}

/** Whether the method of a request promises a change. A POST may only be a login or a search. */
export function isMeantToChange({ method }: StepRequest): boolean {
  return ['PUT', 'PATCH', 'DELETE'].includes(method);
}

/** Whether sending a request twice must have the effect of sending it once. */
export function isIdempotent(request: StepRequest): boolean {
  return request.method === 'PUT' || request.method === 'DELETE' || hasRepeatKey(request);
}

/** Returns the tables that differ between two snapshots, each as `node table`. */
export function changedBetween(before: Snapshot, after: Snapshot): readonly string[] {
  return Object.keys({ ...before, ...after }).flatMap((node) =>
    Object.keys({ ...before[node], ...after[node] })
      .filter((table) => table !== SEQUENCES)
      .filter((table) => (before[node]?.[table] ?? '[]') !== (after[node]?.[table] ?? '[]'))
      .map((table) => `${node} ${table}`),
  );
}
