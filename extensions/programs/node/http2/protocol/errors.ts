import { withCode } from '../../internal/argument-errors.ts';

/** The error codes of RFC 9113, by number. */
const NAMES = [
  'NO_ERROR',
  'PROTOCOL_ERROR',
  'INTERNAL_ERROR',
  'FLOW_CONTROL_ERROR',
  'SETTINGS_TIMEOUT',
  'STREAM_CLOSED',
  'FRAME_SIZE_ERROR',
  'REFUSED_STREAM',
  'CANCEL',
  'COMPRESSION_ERROR',
  'CONNECT_ERROR',
  'ENHANCE_YOUR_CALM',
  'INADEQUATE_SECURITY',
  'HTTP_1_1_REQUIRED',
];

/** The HTTP/2 error codes that the simulated sessions and streams send on their own. */
export const CODE = {
  none: 0,
  protocol: 1,
  internal: 2,
  frameSize: 6,
  refused: 7,
  cancel: 8,
  compression: 9,
} as const;

/** The messages of Node's `ERR_HTTP2_*` errors, by error code. */
const MESSAGES = {
  ERR_HTTP2_CONNECT_AUTHORITY: ':authority header is required for CONNECT requests',
  ERR_HTTP2_CONNECT_PATH: 'The :path header is forbidden for CONNECT requests',
  ERR_HTTP2_CONNECT_SCHEME: 'The :scheme header is forbidden for CONNECT requests',
  ERR_HTTP2_GOAWAY_SESSION: 'New streams cannot be created after receiving a GOAWAY',
  ERR_HTTP2_HEADERS_AFTER_RESPOND: 'Cannot specify additional headers after response initiated',
  ERR_HTTP2_HEADERS_SENT: 'Response has already been initiated.',
  ERR_HTTP2_INVALID_SESSION: 'The session has been destroyed',
  ERR_HTTP2_INVALID_STREAM: 'The stream has been destroyed',
  ERR_HTTP2_NO_SOCKET_MANIPULATION:
    'HTTP/2 sockets should not be directly manipulated (e.g. read and written)',
  ERR_HTTP2_PING_CANCEL: 'HTTP2 ping cancelled',
  ERR_HTTP2_SETTINGS_CANCEL: 'HTTP2 session settings canceled',
  ERR_HTTP2_STATUS_101: 'HTTP status code 101 (Switching Protocols) is forbidden in HTTP/2',
  ERR_HTTP2_TOO_MANY_CUSTOM_SETTINGS: 'Number of custom settings exceeds MAX_ADDITIONAL_SETTINGS',
  ERR_HTTP2_TRAILERS_ALREADY_SENT: 'Trailing headers have already been sent',
  ERR_HTTP2_TRAILERS_NOT_READY:
    'Trailing headers cannot be sent until after the wantTrailers event is emitted',
  ERR_SOCKET_CLOSED: 'Socket is closed',
  ERR_STREAM_WRITE_AFTER_END: 'write after end',
};

/** An error of `node:http2` whose message is always the same. */
export function http2Error(code: keyof typeof MESSAGES): Error {
  return withCode(new Error(MESSAGES[code]), code);
}

/** The error of a stream that was closed with this code. */
export function streamError(code: number): Error {
  const name = NAMES[code];
  const text = name === undefined ? String(code) : `NGHTTP2_${name}`;
  return withCode(new Error(`Stream closed with error code ${text}`), 'ERR_HTTP2_STREAM_ERROR');
}

/** The error of a session that was closed with this code. */
export function sessionError(code: number): Error {
  return withCode(new Error(`Session closed with error code ${code}`), 'ERR_HTTP2_SESSION_ERROR');
}

/** The error of a pending stream whose session has closed. */
export function streamCancelError(cause: Error | undefined): Error {
  const reason = cause === undefined ? '' : ` (caused by: ${cause.message})`;
  const error = new Error(
    `The pending stream has been canceled${reason}`,
    cause === undefined ? {} : { cause },
  );
  return withCode(error, 'ERR_HTTP2_STREAM_CANCEL');
}

/** The error for input that is not valid HTTP/2. */
export function protocolError(): Error {
  return Object.assign(withCode(new Error('Protocol error'), 'ERR_HTTP2_ERROR'), { errno: -505 });
}
