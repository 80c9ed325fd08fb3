import { expectObjectIfGiven, withCode } from '../../internal/argument-errors.ts';
import type { Field } from './header-block.ts';
import { nodeHttp2 } from './node-http2.ts';

/** Headers as programs pass and receive them. */
export type Headers = Record<PropertyKey, unknown>;

/** The headers that Node allows to have only one value. */
const SINGLE_VALUE_HEADERS: ReadonlySet<string> = new Set(
  `:status :method :authority :scheme :path :protocol access-control-allow-credentials access-control-max-age
  access-control-request-method age authorization content-encoding content-language content-length content-location content-md5
  content-range content-type date dnt etag expires from host if-match if-modified-since if-none-match if-range if-unmodified-since
  last-modified location max-forwards proxy-authorization range referer retry-after tk upgrade-insecure-requests user-agent
  x-content-type-options`.split(/\s+/),
);

/** Connection-specific HTTP/1 headers. */
const CONNECTION_HEADERS: ReadonlySet<string> = new Set([
  'connection',
  'http2-settings',
  'keep-alive',
  'proxy-connection',
  'transfer-encoding',
  'upgrade',
]);

/** The pseudo-headers allowed in a request. */
export const REQUEST_PSEUDO_HEADERS = [':method', ':authority', ':scheme', ':path', ':protocol', ':status'];

/**
 * Converts headers to fields, pseudo-headers first. `allowsRepeats` permits several values for any header.
 *
 * @throws if a header is not allowed
 */
export function fieldsOf(
  headers: Headers,
  allowed: readonly string[],
  allowsRepeats = false,
): readonly Field[] {
  const sensitive = ((headers[nodeHttp2().sensitiveHeaders] ?? []) as string[]).map((each) =>
    each.toLowerCase(),
  );
  const [first, others]: [Field[], Field[]] = [[], []];
  const seen = new Set<string>();
  for (const [key, given] of Object.entries(headers)) {
    if (given === undefined || key === '') continue;
    const name = key.toLowerCase();
    const values = (Array.isArray(given) ? given : [given]).map(String);
    if (!allowsRepeats && SINGLE_VALUE_HEADERS.has(name) && (values.length > 1 || seen.has(name)))
      throw headerError(
        'ERR_HTTP2_HEADER_SINGLE_VALUE',
        `Header field "${name}" must only have a single value`,
      );
    if (name.startsWith(':') && !allowed.includes(name))
      throw headerError(
        'ERR_HTTP2_INVALID_PSEUDOHEADER',
        `"${name}" is an invalid pseudoheader or is used incorrectly`,
      );
    if (CONNECTION_HEADERS.has(name) || (name === 'te' && values.some((value) => value !== 'trailers')))
      throw headerError(
        'ERR_HTTP2_INVALID_CONNECTION_HEADERS',
        `HTTP/1 Connection specific headers are forbidden: "${name}"`,
      );
    seen.add(name);
    const list = name.startsWith(':') ? first : others;
    for (const value of values) list.push({ name, value, isSensitive: sensitive.includes(name) });
  }
  return [...first, ...others];
}

function headerError(code: string, message: string): TypeError {
  return withCode(new TypeError(message), code);
}

/** Converts received fields to a headers object. */
export function headersOf(fields: readonly Field[]): Headers {
  const headers = Object.create(null) as Headers;
  for (const { name, value } of fields) {
    const before = headers[name] as string | undefined;
    if (name === 'set-cookie') headers[name] = [...(before ?? []), value];
    else if (before === undefined) headers[name] = name === ':status' ? Number(value) : value;
    else if (!SINGLE_VALUE_HEADERS.has(name))
      headers[name] = `${before}${name === 'cookie' ? '; ' : ', '}${value}`;
  }
  headers[nodeHttp2().sensitiveHeaders] = fields
    .filter(({ isSensitive }) => isSensitive)
    .map(({ name }) => name);
  return headers;
}

/** Alternating names and values, as in `rawHeaders`. */
export function rawHeadersOf(fields: readonly Field[]): readonly string[] {
  return fields.flatMap(({ name, value }) => [name, value]);
}

/** Converts alternating names and values to a headers object. */
export function headersFromList(list: readonly unknown[]): Headers {
  const headers: Headers = {};
  for (let at = 0; at < list.length; at += 2) {
    const name = String(list[at]);
    const before = headers[name];
    headers[name] = before === undefined ? list[at + 1] : [before, list[at + 1]].flat();
  }
  return headers;
}

/** Validates the headers of a request or response. @throws Node's error unless they are an object or a list */
export function expectHeaders(given: unknown): void {
  expectObjectIfGiven('headers', given, 'an instance of Array or Object');
}
