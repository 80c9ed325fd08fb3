/** An HTTP request to the service. */
export interface StepRequest {
  readonly method: string;
  /** With the query. */
  readonly path: string;
  /** `shop:8080`. Absent: the program that listens. */
  readonly host?: string;
  /** Names are in lower case. Without `host` and `content-length`. */
  readonly headers: Readonly<Record<string, string | readonly string[]>>;
  /** One character for each byte. */
  readonly body: string;
  /** Whether a mock has sent it. */
  readonly isWebhook?: true;
  /** The request that opens its session, if the service keeps that in memory. */
  readonly login?: StepRequest | undefined;
}

/** The rows of each table of one database or mock, as JSON. */
export type Tables = Readonly<Record<string, string>>;

/** The entry of {@link Tables} that holds the last values of PostgreSQL's sequences. It is not compared. */
export const SEQUENCES = '(sequences)';

/** The data of a system, by node name. */
export type Snapshot = Readonly<Record<string, Tables>>;

/** A request of a flow or a recording, with what it found and what it did. */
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
  /** Why its replay may differ, if a reason is known. */
  readonly caveat?: string;
}

/** The status of a request without a response, after a timeout. 0: its connection was closed. */
export const NO_RESPONSE = -1;
/** The status of a rate limit. */
export const TOO_MANY_REQUESTS = 429;
/** The status of a 200 whose body reports a failure. */
export const OK_WITH_ERRORS = 1200;

/** The status of a response, or {@link OK_WITH_ERRORS}: GraphQL and some REST APIs report failures only in the body. */
export function statusOf(status: number, body: string): number {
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

/** A status in a report. */
export function formatStatus(status: number): string {
  if (status === OK_WITH_ERRORS) return '200 with errors';
  return status === NO_RESPONSE ? 'timeout' : status === 0 ? 'no response' : String(status);
}

/** Whether a status says that the request was carried out. */
export function isSuccess(status: number | undefined): boolean {
  return status !== undefined && status >= 200 && status < 400;
}

/** Headers by which a sender says that it may repeat a request. */
const REPEATABLE =
  /^(?:(?:x-)?idempotency-key|stripe-signature|x-hub-signature(?:-256)?|x-github-delivery|x-shopify-hmac-sha256|svix-id|webhook-id)$/;

/** Whether a request says that it may be repeated, by an idempotency key or as a webhook. */
export function hasRepeatKey({ headers, isWebhook }: StepRequest): boolean {
  return isWebhook === true || Object.keys(headers).some((name) => REPEATABLE.test(name));
}

/** Whether sending a request twice must have the effect of sending it once. */
export function isIdempotent(request: StepRequest): boolean {
  return request.method === 'PUT' || request.method === 'DELETE' || hasRepeatKey(request);
}

/** The tables that differ between two snapshots, as `node table`. */
export function changedBetween(before: Snapshot, after: Snapshot): readonly string[] {
  return Object.keys({ ...before, ...after }).flatMap((node) =>
    Object.keys({ ...before[node], ...after[node] })
      .filter((table) => table !== SEQUENCES)
      .filter((table) => (before[node]?.[table] ?? '[]') !== (after[node]?.[table] ?? '[]'))
      .map((table) => `${node} ${table}`),
  );
}
