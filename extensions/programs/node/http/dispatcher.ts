import { STATUS_CODES } from 'node:http';
import type { Readable } from 'node:stream';
import { program } from '../../runtime/current.ts';
import type { ClientResponse } from './client/client-connection.ts';
import { ResponseBody } from './client/response-body.ts';

/** The part of a dispatcher of the package `undici` that `fetch` uses. */
export interface Dispatcher {
  request(options: object): Promise<{
    readonly statusCode: number;
    readonly statusText?: string;
    readonly headers: Readonly<Record<string, string | readonly string[]>>;
    readonly body: Readable;
  }>;
}

/** An outgoing request. */
export interface OutgoingRequest {
  readonly url: URL;
  readonly method: string;
  readonly headers: Readonly<Record<string, string>>;
  readonly body: Buffer | string | null;
}

/** The property of the global object in which `setGlobalDispatcher` of `undici` stores its argument. */
const GLOBAL_DISPATCHER = Symbol.for('undici.globalDispatcher.1');

/** The dispatcher that the program has set for all its requests, if any. */
export function globalDispatcher(): Dispatcher | undefined {
  return Reflect.get(program().global, GLOBAL_DISPATCHER) as Dispatcher | undefined;
}

/** Sends a request of `fetch` through a dispatcher, so that its timeouts, retries and TLS options apply. */
export async function dispatch(
  dispatcher: Dispatcher,
  { url, method, headers, body }: OutgoingRequest,
  signal: AbortSignal | null,
): Promise<ClientResponse> {
  const { connection: _connection, ...own } = headers;
  const path = url.pathname + url.search;
  const response = await dispatcher.request({ origin: url.origin, path, method, headers: own, body, signal });
  const { statusCode: status, statusText = STATUS_CODES[status] ?? '', body: source } = response;
  const arriving = new ResponseBody({ resume: () => source.resume(), close: () => source.destroy() });
  source.on('data', (chunk: Buffer) => arriving.add(chunk) || source.pause());
  source.on('end', () => arriving.end());
  source.on('error', (cause) =>
    arriving.fail(signal?.aborted === true ? signal.reason : new TypeError('terminated', { cause })),
  );
  const lines = Object.entries(response.headers).flatMap(([name, values]) =>
    [values].flat().flatMap((value) => [name, value]),
  );
  return { status, statusText, headers: lines, body: arriving };
}
