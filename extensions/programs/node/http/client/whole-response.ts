import { isNamed } from './header-of.ts';

/** The status line and headers of a response. */
export interface ResponseHead {
  readonly statusCode: number;
  readonly statusMessage: string;
  readonly versionMinor: number;
  /** Alternating names and values. */
  readonly headers: readonly string[];
  readonly shouldKeepAlive: boolean;
}

/** A response with its body as a latin1 string. */
export interface WholeResponse extends ResponseHead {
  readonly body: string;
}

/** The head of a response that may have a body, as servers usually write it: in ASCII, with one space before each value. */
const COMMON_HEAD = /HTTP\/1\.1 (?!204|304)[2-5]\d\d [ -~]*\r\n(?:[\w-]+: [!-~][ -~]*(?<! )\r\n)+\r\n/y;

const STATUS_AT = 'HTTP/1.1 '.length;
const MESSAGE_AT = 'HTTP/1.1 200 '.length;

/**
 * Fast path: parses text that is exactly one response, in the usual form and with `Content-Length`. Most are, and the
 * full parser takes several times as long. Null if the parser is needed.
 */
export function parseWholeResponse(text: string): WholeResponse | null {
  COMMON_HEAD.lastIndex = 0;
  if (!COMMON_HEAD.test(text)) return null;
  const bodyAt = COMMON_HEAD.lastIndex;
  const firstEnd = text.indexOf('\r');
  const headers: string[] = [];
  let hasLength = false;
  let shouldKeepAlive = true;
  for (let at = firstEnd + 2; at < bodyAt - 2;) {
    const colon = text.indexOf(':', at);
    const end = text.indexOf('\r', colon);
    const name = text.slice(at, colon);
    const value = text.slice(colon + 2, end);
    headers.push(name, value);
    at = end + 2;
    if (isNamed(name, 'content-length')) {
      if (value !== String(text.length - bodyAt)) return null;
      hasLength = true;
    } else if (isNamed(name, 'connection')) shouldKeepAlive &&= !value.toLowerCase().includes('close');
    else if (isNamed(name, 'transfer-encoding')) return null;
  }
  if (!hasLength) return null;
  return {
    statusCode: Number(text.slice(STATUS_AT, MESSAGE_AT - 1)),
    statusMessage: text.slice(MESSAGE_AT, firstEnd),
    versionMinor: 1,
    headers,
    shouldKeepAlive,
    body: text.slice(bodyAt),
  };
}
