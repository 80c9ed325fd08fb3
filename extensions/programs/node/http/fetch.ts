import { validateHeaderName, validateHeaderValue } from 'node:http';
import { program } from '../../runtime/current.ts';
import { expectInteger, withCode } from '../internal/argument-errors.ts';
import type { ClientConnection, ClientResponse } from './client/client-connection.ts';
import type { Bytes } from '../../os/tcp/transport.ts';
import { headerOf } from './client/header-of.ts';
import { FetchResponse } from './fetch-response.ts';
import { recordFetchTiming, timeOfRequest } from '../diagnostics/resource-timing.ts';
import { setTimeout } from '../timers/timers.ts';
import type { CookieJar } from '../../runtime/requests/cookie-jar.ts';
import { fetchPool } from './client/client-pool.ts';
import { FetchTimeouts } from './client/fetch-timeouts.ts';
import { dispatch, globalDispatcher } from './dispatcher.ts';
import type { Dispatcher, OutgoingRequest } from './dispatcher.ts';
import { hasIntegrity } from './integrity.ts';
import { PublishedRequest } from './request-channels.ts';
import { usesChannels } from '../diagnostics/diagnostics-channel.ts';

type Options = RequestInit & { readonly signal?: AbortSignal | null };

const REDIRECTS: ReadonlySet<number> = new Set([301, 302, 303, 307, 308]);
const MAX_REDIRECTS = 20;
const HEADERS = {
  connection: 'keep-alive',
  accept: '*/*',
  'user-agent': 'node',
  'accept-encoding': 'gzip, deflate',
};
const HEADERS_WITH_TEXT = { ...HEADERS, 'content-type': 'text/plain;charset=UTF-8' };

/** The default headers, already serialized: only a program's own headers need validation. */
const DEFAULT_HEADER_LINES: ReadonlyMap<object, string> = new Map(
  [HEADERS, HEADERS_WITH_TEXT].map((headers) => [headers, serializeHeaders(headers)]),
);

/** Implements the global `fetch` over the simulated network. */
export function fetch(input: string | URL | Request, options: Options = {}): Promise<Response> {
  return fetchAs({ jar: null, hasTimeouts: true }, input, options);
}

/** How one of Lockstep's own clients differs from a program. */
interface Client {
  /** Stores cookies, also those of redirects. */
  readonly jar: CookieJar | null;
  /** Whether Node's timeouts apply. Without them, only the signal ends a request that gets no response. */
  readonly hasTimeouts: boolean;
}

/** `fetch` with the settings of a client. */
export async function fetchAs(
  { jar, hasTimeouts }: Client,
  input: string | URL | Request,
  options: Options,
): Promise<Response> {
  const signal = options.signal ?? (input instanceof Request ? input.signal : null);
  signal?.throwIfAborted();
  const redirect = options.redirect ?? (input instanceof Request ? input.redirect : 'follow');
  let sent = buildSimpleRequest(input, options) ?? (await buildGeneralRequest(input, options));
  validateRequest(sent);
  const integrity = options.integrity ?? (input instanceof Request ? input.integrity : '');
  const dispatcher = (options.dispatcher as Dispatcher | undefined) ?? globalDispatcher();
  for (let redirects = 0; ; redirects += 1) {
    signal?.throwIfAborted();
    const request = jar === null ? sent : withCookies(sent, jar);
    const response = await (dispatcher === undefined
      ? sendRequest(request, signal, hasTimeouts)
      : dispatch(dispatcher, request, signal).catch((error: Error) => {
          signal?.throwIfAborted();
          throw fetchError(error);
        }));
    const { status, headers } = response;
    if (jar !== null) storeCookies(jar, headers, sent.url);
    const location = REDIRECTS.has(status) ? headerOf(headers, 'location') : undefined;
    if (location === undefined || redirect === 'manual') {
      const result = new FetchResponse(response, { url: sent.url.href, redirected: redirects > 0 });
      if (integrity !== '') await expectIntegrity(result, integrity);
      return result;
    }
    response.body.discard();
    if (redirect === 'error') throw fetchError(new Error('unexpected redirect'));
    if (redirects === MAX_REDIRECTS) throw fetchError(new Error('redirect count exceeded'));
    sent = redirectRequest(sent, status, location);
  }
}

async function expectIntegrity(response: Response, metadata: string): Promise<void> {
  const body = await response
    .clone()
    .arrayBuffer()
    .catch((error: Error) => {
      throw fetchError(error);
    });
  if (response.body === null || !hasIntegrity(new Uint8Array(body), metadata))
    throw fetchError(new Error('integrity mismatch'));
}

function withCookies(sent: OutgoingRequest, jar: CookieJar): OutgoingRequest {
  const url = new URL(sent.url);
  // The request stands for one that a TLS proxy has forwarded, so it carries `Secure` cookies.
  if (sent.headers['x-forwarded-proto'] === 'https') url.protocol = 'https:';
  const cookie = jar.headerFor(url, program().kernel.milliseconds);
  return cookie === '' ? sent : { ...sent, headers: { cookie, ...sent.headers } };
}

function storeCookies(jar: CookieJar, headers: readonly string[], url: URL): void {
  for (let at = 0; at < headers.length; at += 2)
    if (headers[at]?.toLowerCase() === 'set-cookie')
      jar.store(headers[at + 1] ?? '', url, program().kernel.milliseconds);
}

/**
 * Builds the request on a fast path, for the common arguments that need no conversion. Returns null for all
 * others.
 */
function buildSimpleRequest(input: string | URL | Request, options: Options): OutgoingRequest | null {
  const { method = 'GET', headers, body = null } = options;
  if (input instanceof Request || !(body === null || typeof body === 'string')) return null;
  if (!(headers === undefined || Object.getPrototypeOf(headers) === Object.prototype)) return null;
  const defaults = body === null ? HEADERS : HEADERS_WITH_TEXT;
  const all = headers === undefined ? defaults : mergeHeaders(defaults, headers);
  return { url: urlOf(input), method: method.toUpperCase(), headers: all, body };
}

function mergeHeaders(
  defaults: Readonly<Record<string, string>>,
  own: object,
): Readonly<Record<string, string>> {
  const all = { ...defaults };
  for (const [name, value] of Object.entries(own)) all[name.toLowerCase()] = String(value);
  return all;
}

/** Applies the checks of the `Request` constructor, which the fast path bypasses. */
function validateRequest({ url, method, body }: OutgoingRequest): void {
  if (url.username !== '' || url.password !== '')
    throw new TypeError(`Request cannot be constructed from a URL that includes credentials: ${url.href}`);
  if (body !== null && (method === 'GET' || method === 'HEAD'))
    throw new TypeError('Request with GET/HEAD method cannot have body.');
}

/** Cache of parsed URLs, which are never exposed to programs: most are requested repeatedly. */
const urls = new Map<string, URL>();
const MAX_URLS = 256;

function urlOf(input: string | URL): URL {
  if (input instanceof URL) return input;
  if (typeof input !== 'string') return parseUrl(input);
  const known = urls.get(input);
  if (known !== undefined) return known;
  const url = parseUrl(input);
  if (urls.size === MAX_URLS) urls.clear();
  urls.set(input, url);
  return url;
}

function parseUrl(input: string): URL {
  try {
    return new URL(input);
  } catch (error) {
    throw new TypeError(`Failed to parse URL from ${input}`, { cause: error });
  }
}

/**
 * Builds the request from any form of arguments, by way of `Request`. The signal is left out, because
 * `Request` would attach its own listener to it.
 */
async function buildGeneralRequest(
  input: string | URL | Request,
  options: Options,
): Promise<OutgoingRequest> {
  const request = new Request(input, { ...options, signal: null });
  const body = request.body === null ? null : Buffer.from(await request.arrayBuffer());
  const headers: Record<string, string> = { ...HEADERS };
  request.headers.forEach((value, name) => {
    headers[name] = value;
  });
  const sent = { url: new URL(request.url), method: request.method, headers, body };
  return body === null ? sent : { ...sent, ...withSeededBoundary(headers, body) };
}

/** Matches the multipart boundary, whose last digits Node draws from the real random generator. */
const BOUNDARY = /(?<=^multipart\/form-data; boundary=)----formdata-undici-\d{12}$/;

function withSeededBoundary(
  headers: OutgoingRequest['headers'],
  body: Buffer,
): Pick<OutgoingRequest, 'headers' | 'body'> {
  const type = headers['content-type'] ?? '';
  const [drawn] = BOUNDARY.exec(type) ?? [];
  if (drawn === undefined) return { headers, body };
  const digits = String(program().kernel.random.int(0, 1e11 - 1)).padStart(12, '0');
  const own = drawn.slice(0, -digits.length) + digits;
  return {
    headers: { ...headers, 'content-type': type.replace(drawn, own) },
    body: Buffer.from(body.toString('latin1').replaceAll(drawn, own), 'latin1'),
  };
}

/** The headers that a redirect removes with the body, and those that it removes if it leaves the origin. */
const BODY_HEADERS = /^content-(?:encoding|language|length|location|type)$/;
const ORIGIN_HEADERS = /^(?:authorization|proxy-authorization|cookie|host)$/;

function redirectRequest(sent: OutgoingRequest, status: number, location: string): OutgoingRequest {
  const { method } = sent;
  const url = redirectTarget(location, sent.url);
  const becomesGet =
    status === 303 ? method !== 'GET' && method !== 'HEAD' : status < 303 && method === 'POST';
  const isRemoved = (name: string): boolean =>
    (becomesGet && BODY_HEADERS.test(name)) || (url.origin !== sent.url.origin && ORIGIN_HEADERS.test(name));
  const headers = Object.fromEntries(Object.entries(sent.headers).filter(([name]) => !isRemoved(name)));
  return becomesGet ? { url, method: 'GET', headers, body: null } : { ...sent, url, headers };
}

function redirectTarget(location: string, base: URL): URL {
  try {
    return new URL(location, base);
  } catch (error) {
    throw fetchError(error as Error);
  }
}

function sendRequest(
  sent: OutgoingRequest,
  signal: AbortSignal | null,
  hasTimeouts: boolean,
): Promise<ClientResponse> {
  return new Promise((resolve, reject) => {
    const { url, method } = sent;
    if (!/^https?:$/.test(url.protocol)) throw fetchError(new Error(`unknown scheme ${url.protocol}`));
    let response: ClientResponse | null = null;
    let isAborted = false;
    const start = timeOfRequest();
    const published = usesChannels() ? new PublishedRequest(sent) : null;
    const timeouts = hasTimeouts
      ? new FetchTimeouts(program().kernel, url, (error) => connection?.fail(error))
      : null;
    const abort = (): void => {
      isAborted = true;
      const reason = signal?.reason as Error;
      published?.ended(reason);
      response?.body.fail(reason);
      reject(reason);
      // Node lets a TLS handshake continue until it succeeds or times out.
      if (!(hasTimeouts && url.protocol === 'https:' && connection?.isConnecting === true))
        connection?.close();
    };
    const bytes = serializeRequest(published === null ? sent : { ...sent, headers: published.allHeaders() });
    const connection: ClientConnection | null = fetchPool.get().send(url, {
      method,
      bytes,
      connecting() {
        timeouts?.set('Connect');
        published?.connecting();
      },
      sent(peer) {
        if (isAborted) return connection?.close();
        timeouts?.set('Headers');
        published?.sent(bytes, peer);
      },
      awaitsBody: (isPaused) => timeouts?.set(isPaused ? null : 'Body'),
      onResponse(begun) {
        response = begun;
        published?.responded(begun);
        resolve(begun);
      },
      failed(error) {
        timeouts?.set(null);
        published?.failed(error);
        reject(fetchError(error));
      },
      ended(trailers) {
        timeouts?.set(null);
        if (response !== null) published?.ended(response.body.error, trailers);
        signal?.removeEventListener('abort', abort);
        if (response !== null)
          recordFetchTiming(url.href, start, { bytes: response.body.bytes, status: response.status });
      },
    });
    signal?.addEventListener('abort', abort, { once: true });
  });
}

/** Methods that send `Content-Length` even without a body. */
const WITH_BODY: ReadonlySet<string> = new Set(['POST', 'PUT', 'PATCH']);

/** Serializes a request. */
function serializeRequest({ url, method, headers, body }: OutgoingRequest): Bytes {
  const lines = DEFAULT_HEADER_LINES.get(headers) ?? serializeHeaders(headers);
  const head = `${method} ${url.pathname}${url.search} HTTP/1.1\r\nhost: ${url.host}\r\n${lines}`;
  if (body === null) return `${head}${WITH_BODY.has(method) ? 'content-length: 0\r\n' : ''}\r\n`;
  const length = Buffer.byteLength(body);
  if (Number(headers['content-length'] ?? length) !== length) {
    const error = new Error('Request body length does not match content-length header');
    throw fetchError(withCode(error, 'UND_ERR_REQ_CONTENT_LENGTH_MISMATCH'));
  }
  const whole = `${head}content-length: ${length}\r\n\r\n`;
  // Each character of ASCII is one byte.
  if (typeof body === 'string' && length === body.length) return whole + body;
  return Buffer.concat([Buffer.from(whole, 'latin1'), Buffer.from(body)]);
}

/** Serializes headers as HTTP/1.1 header lines. @throws {TypeError} if a header name or value is invalid */
function serializeHeaders(headers: Readonly<Record<string, string>>): string {
  let lines = '';
  for (const [name, value] of Object.entries(headers)) {
    validateHeaderName(name);
    validateHeaderValue(name, value);
    // The length is written with the body, and servers reject a second one.
    if (name !== 'content-length') lines += `${name}: ${value}\r\n`;
  }
  return lines;
}

function fetchError(cause: Error): TypeError {
  return new TypeError('fetch failed', { cause });
}

/** Implements `AbortSignal.timeout` on the program's clock. */
export function timeoutSignal(ms: number): AbortSignal {
  expectInteger('delay', ms, 0, 2 ** 32 - 1);
  const controller = new AbortController();
  setTimeout(() => {
    controller.abort(timeoutError());
  }, ms).unref();
  return controller.signal;
}

/**
 * Creates the `TimeoutError` of a timeout signal. It has no stack trace, which would be the main cost: most
 * of these errors arise after the response and are never seen.
 */
function timeoutError(): DOMException {
  const { stackTraceLimit } = Error;
  Error.stackTraceLimit = 0;
  try {
    return new DOMException('The operation was aborted due to timeout', 'TimeoutError');
  } finally {
    Error.stackTraceLimit = stackTraceLimit;
  }
}
