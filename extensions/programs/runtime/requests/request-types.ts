import type { Duration } from '../../../../sim/index.ts';

/** A request of the plan to a program, as JSON: a function call or an HTTP request. */
export type ProgramRequest = CallRequest | HttpRequest;

/** A call of a function that the program's module exports. */
export interface CallRequest {
  /** Name of the exported function. */
  readonly call: string;
  /** The arguments of the call. Default: none. */
  readonly with?: readonly unknown[];
  /** Whether the call waits until the module has loaded, including top-level `await`. Default: false. */
  readonly whenLoaded?: boolean;
}

/** A call from a test script. If it is invalid, the script gets the error as the call's result. */
export interface ScriptCall extends CallRequest {
  readonly from: 'script';
}

/** An HTTP request from the program's machine. A URL that is only a path addresses the program itself. */
export interface HttpRequest {
  readonly url: string;
  /** The HTTP method. Default: `POST` if there is a `json` or `body`, otherwise `GET`. */
  readonly method?: string;
  readonly headers?: Readonly<Record<string, string>>;
  /** A body that is sent as JSON. */
  readonly json?: unknown;
  /** A body that is sent as it is. */
  readonly body?: string;
  /** The time after which the client gives up. A number is in milliseconds. Default: `'5s'`. */
  readonly timeout?: Duration | number;
  /** For a request that is meant to be rejected: the only status that counts as its success, from 400 to 499. */
  readonly expectedStatus?: number;
  /**
   * Names the response: with `as: 'order'`, later requests refer to its fields as `{order.id}`. A bare `{id}` prefers
   * unnamed responses.
   */
  readonly as?: string;
}

/**
 * The result of an HTTP request of the plan: `status` and `body` (parsed, if it is JSON), or an `error` such as a lost
 * connection. `method` and `url` are the request's, with placeholders filled in.
 *
 * ```ts
 * always<unknown, HttpResponse<number>>('no ticket is given twice', ({ responses }) => { … });
 * ```
 */
export interface HttpResponse<Body = unknown> {
  readonly status?: number;
  readonly body?: Body;
  readonly error?: string;
  readonly method?: string;
  readonly url?: string;
}

/** The outcome of a request, as recorded in the trace. */
export type Outcome =
  | { readonly result: unknown }
  | { readonly status: number; readonly body: unknown }
  | { readonly error: string };

/** An outcome with the method and URL of its HTTP request. */
type RequestResult = Outcome & Pick<HttpResponse, 'method' | 'url'>;

/** A request of the plan with its placeholders filled in, and its outcome. */
export interface CompletedRequest {
  /**
   * The request as it was sent, or null if it was not sent because no earlier response has a field that it
   * needs.
   */
  readonly request: unknown;
  readonly answer: RequestResult;
}
